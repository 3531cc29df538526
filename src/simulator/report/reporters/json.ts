import { toEscapedJson } from '../../../common/text/escaped-json.ts';
import { type SuiteReporter, type SuiteSummary, statusCounts, totalDurationMs } from './reporter.ts';

/** Prints one JSON object at the end. Increase `version` when an existing key changes or is removed. */
export function jsonReporter(): SuiteReporter {
  return {
    begin: () => '',
    caseEnded: () => '',
    end: (summary) => `${toEscapedJson(suiteDocument(summary), 2)}\n`,
  };
}

function suiteDocument({ results, notRun, endedBy, obsolete, pruned, skipped, inputs }: SuiteSummary) {
  return {
    format: 'inbox-sim/test',
    version: 1,
    totals: { ...statusCounts(results), notRun: notRun.length, ...(skipped && { skipped: skipped.length }) },
    endedBy,
    durationMs: totalDurationMs(results),
    cases: results.map(({ name, file, status, snapshot, durationMs = 0, findings, searches, mutants }) => ({
      name,
      file,
      status,
      snapshot,
      durationMs,
      findings: findings.map(({ code, line, text, included }) => ({ code, line, text, ...(included && { included }) })),
      ...(searches && { searches }),
      ...(mutants && { mutants }),
    })),
    notRun: notRun.map(({ name, file }) => ({ name, file })),
    ...(skipped && { skipped }),
    ...(inputs && { inputs }),
    obsolete,
    pruned,
  };
}
