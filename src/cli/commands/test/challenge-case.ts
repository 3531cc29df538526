import type { Language } from '../../../common/model/text.js';
import type { CaseResult } from '../../../output/report/reporters/result.js';
import type { DatabaseServer } from '../../../servers/postgres/database.js';
import type { SuiteEntry } from './suite-files.js';

/** Fails the test if the challenge is solved from the start, or if the author's solution does not solve it. */
export async function withChallengeProblems(
  result: CaseResult,
  { source, suiteCase }: SuiteEntry & { readonly kind: 'case' },
  lang: Language,
  server: DatabaseServer,
): Promise<CaseResult> {
  const { validateChallenge } = await import('../../../app/challenge/soundness.js');
  const file = { target: source.target, path: source.path, name: source.file, text: source.lineIndex.text };
  const flaws = await validateChallenge({ scenario: suiteCase.scenario, file, lang, warnings: '' }, server);
  if (flaws.length === 0) return result;
  const findings = flaws.map((flaw) => ({ code: 'challenge', line: null, text: flaw[lang], frame: [] }) as const);
  return {
    ...result,
    status: result.status === 'invalid' ? 'invalid' : 'failed',
    findings: [...result.findings, ...findings],
  };
}
