import { toEscapedJson } from '../../common/text/escaped-json.ts';
import type { BranchDocument, TraceDocument } from '../json-trace/document.ts';
import { wordings } from '../messages/wordings.ts';
import { branchDocument } from '../stored/trace-document.ts';
import { storedVerdict } from '../stored/verdict.ts';
import { externalHandlerProcesses, programSummaries } from './findings/external-handler.ts';
import { buildPicture } from './picture/picture.ts';
import type { Report } from './report.ts';

/** The JSON trace, indented so that its diffs are readable. */
export function renderJson(report: Report): string {
  return `${toEscapedJson(storedTraceDocument(report), 2)}\n`;
}

/** The trace that users store. It describes a test, also for a variant that the scenario does not declare. */
export function storedTraceDocument(report: Report): TraceDocument {
  return traceDocument({ ...report, options: { ...report.options, keepsExpectations: true } });
}

/** Builds the trace document: each branch in its stored format, plus its picture and any external handler findings. */
export function traceDocument(report: Report): TraceDocument {
  const { scenario, runs, options } = report;
  const [first, ...others] = runs.map((run) => ({
    ...branchDocument(run, options.lang, wordings[options.lang].programFailure),
    ...(externalHandlerProcesses(run.world).length > 0 && { programs: programSummaries(run) }),
    verdict: storedVerdict([run]),
    ...(run.sessions && { picture: buildPicture(report, run, run.sessions) }),
  }));
  return {
    format: 'inbox-sim/trace',
    version: 1,
    scenario: { id: scenario.id, hash: scenario.hash },
    options: {
      variant: options.variant ?? runs[0]?.variant ?? null,
      lang: options.lang,
      server: options.server ?? null,
    },
    ...(first as BranchDocument),
    verdict: storedVerdict(runs),
    branches: others,
  };
}
