import { limits } from '../../common/base/limits.ts';
import { formatDuration } from '../../common/base/time.ts';
import type { Language } from '../../common/model/text.ts';
import { escapeMultiline } from '../../common/text/visible.ts';
import { type GradedMutant, gradeMutants, listMutants } from '../../course/challenge/mutants/mutants.ts';
import { mutantTexts } from '../../course/challenge/mutants/texts.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { defaultMutantCount, type MutantBudget } from '../../simulator/commands/suite/test-flags.ts';
import type { LoadedScenario } from '../../simulator/load/load.ts';
import { wordings } from '../../simulator/messages/wordings.ts';
import type { CaseResult, Finding, MutantTotals } from '../../simulator/report/reporters/result.ts';
import { lineDifference } from '../../simulator/stored/problems/line-difference.ts';
import { StatusLine } from '../../terminal/interactive/status-line.ts';

/** Grades the mutants of a suite's challenges, with one progress line for all workers. */
export class MutantTester {
  readonly signal: AbortSignal;
  readonly budget: MutantBudget;
  readonly status = new StatusLine({ silenceMilliseconds: 0, logMilliseconds: 10_000, logsOnlyChanges: true });
  /** A file has a case for each of its variants, but only one solution. */
  readonly #testedFiles = new Set<string>();

  constructor(signal: AbortSignal, budget: MutantBudget = { count: defaultMutantCount }) {
    this.signal = signal;
    this.budget = budget;
  }

  /** Adds the mutants that did not lose, and the totals. */
  async extend(
    result: CaseResult,
    loaded: LoadedScenario,
    server: DatabaseServer,
    onPartialResult: (result: CaseResult) => void,
  ): Promise<CaseResult> {
    if (this.#testedFiles.has(result.file)) return result;
    this.#testedFiles.add(result.file);
    const { budget } = this;
    const { lang } = loaded;
    const mutants = listMutants(loaded.scenario);
    const planned = 'count' in budget ? mutants.slice(0, budget.count) : mutants;
    const graded: GradedMutant[] = [];
    const survivors: Finding[] = [];
    const count = (kind: GradedMutant['result']['kind']) =>
      graded.filter((mutant) => mutant.result.kind === kind).length;
    const summarize = (): CaseResult => {
      const totals = {
        budget: 'count' in budget ? String(budget.count) : formatDuration(budget.milliseconds),
        total: mutants.length,
        graded: graded.length,
        won: count('won'),
        lost: count('lost'),
        error: count('mistake'),
        undecided: count('undecided'),
      };
      return { ...result, mutants: totals, findings: [...result.findings, ...survivors, describeTotals(totals, lang)] };
    };
    const reportProgress = () => {
      onPartialResult(summarize());
      this.status.show(mutantTexts.progress(result.name, graded.length, planned.length, count('won'))[lang]);
    };
    const deadline = new AbortController();
    using _timer = 'count' in budget ? null : setTimeout(() => deadline.abort(), budget.milliseconds);
    reportProgress();
    for await (const mutant of gradeMutants(loaded, planned, server, AbortSignal.any([this.signal, deadline.signal]))) {
      graded.push(mutant);
      const survivor = describeSurvivor(mutant, lang);
      if (survivor) survivors.push(survivor);
      reportProgress();
    }
    return summarize();
  }
}

function describeSurvivor(mutant: GradedMutant, lang: Language): Finding | null {
  const { part, original, text, adaptedTexts, result } = mutant;
  if (result.kind === 'lost' || result.kind === 'mistake') return null;
  const path = `solution.${part.kind}.${part.of}`;
  const heading = result.kind === 'won' ? mutantTexts.wins(path) : mutantTexts.undecided(path, result.why);
  const shownCounts = { ...limits.report, alike: part.kind === 'code' ? 1 : 0 };
  const lines = lineDifference(original.split('\n'), text ? text.split('\n') : [], wordings[lang], shownCounts);
  const diff = lines.filter((line, index) => line !== '  ...' || (index > 0 && index < lines.length - 1));
  const notes = Object.keys(adaptedTexts).length > 0 ? [mutantTexts.adapted[lang]] : [];
  return {
    code: 'mutant',
    line: null,
    text: escapeMultiline([heading[lang], ...diff, ...notes].join('\n')),
    frame: [],
  };
}

function describeTotals(totals: MutantTotals, lang: Language): Finding {
  const sentences = [
    mutantTexts.totals(totals),
    ...(totals.graded < totals.total ? [mutantTexts.raiseBudget(totals.total)] : []),
    ...(totals.won > 0 ? [mutantTexts.review] : []),
  ];
  return { code: 'mutant-totals', line: null, text: sentences.map((text) => text[lang]).join(' '), frame: [] };
}
