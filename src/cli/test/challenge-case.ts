import type { Language, LocalText } from '../../common/model/text.ts';
import { applyPartTexts } from '../../course/challenge/edited-challenge.ts';
import { mutantTexts } from '../../course/challenge/mutants/texts.ts';
import { solutionTexts, validateChallenge } from '../../course/challenge/soundness.ts';
import { describeUncheckedTable, findUncheckedTables } from '../../course/challenge/unchecked-tables.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import type { Run } from '../../simulator/engine/run.ts';
import type { CaseResult, Finding } from '../../simulator/report/reporters/result.ts';
import type { MutantTester } from './mutant-tester.ts';
import type { SuiteEntry } from './suite-files.ts';

export interface CaseContext {
  readonly lang: Language;
  readonly server: DatabaseServer;
  /** Null without `--mutants`. */
  readonly mutantTester: MutantTester | null;
  /** Receives the result to report if the run is interrupted now. */
  readonly onPartialResult: (result: CaseResult) => void;
}

/**
 * Fails the test if the challenge is solved from the start, or if the author's solution does not solve it. Otherwise it
 * adds the holes of a fix challenge, which do not change the status.
 */
export async function withChallengeProblems(
  result: CaseResult,
  { source, suiteCase: { scenario } }: SuiteEntry & { readonly kind: 'case' },
  [starterRun]: readonly Run[],
  { lang, server, mutantTester, onPartialResult }: CaseContext,
): Promise<CaseResult> {
  const { challenge } = scenario;
  const file = { target: source.target, path: source.path, name: source.file, text: source.lineIndex.text };
  const loaded = { scenario, file, lang, warnings: '' };
  const toFinding = (code: Finding['code'], text: LocalText) => ({ code, line: null, text: text[lang], frame: [] });
  const flaws = await validateChallenge(loaded, server);
  const status = flaws.length === 0 || result.status === 'invalid' ? result.status : 'failed';
  const findings = [...result.findings, ...flaws.map((flaw) => toFinding('challenge', flaw))];
  if (challenge?.kind !== 'fix') return { ...result, status, findings };
  if (flaws.length === 0 && starterRun) {
    const tables = findUncheckedTables(applyPartTexts(loaded, solutionTexts(challenge)).scenario, starterRun.world);
    findings.push(...tables.map((table) => toFinding('warning', describeUncheckedTable(table))));
  }
  if (mutantTester && status === 'passed')
    return mutantTester.extend({ ...result, findings }, loaded, server, onPartialResult);
  if (mutantTester) findings.push(toFinding('warning', mutantTexts.needsPass));
  return { ...result, status, findings };
}
