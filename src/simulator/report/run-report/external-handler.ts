import { wrapDiffLine } from '../../../common/text/layout.ts';
import type { Run } from '../../engine/run.ts';
import { listExternalHandlers } from '../../scenario/external-handlers.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { isOptionalOperation } from '../../trace/external-handler.ts';
import { eventsOf } from '../../trace/steps.ts';
import {
  comparisonNotes,
  describeHandlerBugs,
  externalHandlerProcesses,
  logLines,
} from '../findings/external-handler.ts';
import { type Formatter, indent } from '../formatter.ts';

/** One sentence for each command, with the processes that run it. */
export function commandNotes(scenario: Scenario, { wording }: Formatter): string[] {
  const byCommand = new Map<string, string[]>();
  for (const [process, { command }] of listExternalHandlers(scenario))
    byCommand.set(command, [...(byCommand.get(command) ?? []), process]);
  return [...byCommand].map(([command, processes]) =>
    wording.programReport.handlerRunsAs(processes.join(', '), command),
  );
}

/** Lists the violations and untriggered faults that do not count against an external handler. */
export function exemptionLines({ invariants, trace, world }: Run, format: Formatter): string[] {
  if (externalHandlerProcesses(world).length === 0) return [];
  const { unavoidable, faultUnused } = format.wording.programReport;
  const expectedViolations = invariants
    .filter(({ expectsViolation: isExpected }) => isExpected)
    .map(({ name }) => name);
  const untriggeredFaults = eventsOf(trace, 'fault-unfired').filter(isOptionalOperation);
  return [
    ...(expectedViolations.length > 0 ? [unavoidable(expectedViolations.join(', '))] : []),
    ...comparisonNotes(invariants, format.wording),
    ...untriggeredFaults.map(({ step, operation, fault }) => faultUnused(step, operation, fault)),
  ].flatMap((text) => format.item(text).map(format.paint.warning));
}

/** Renders the first handler log from the runs that did not pass, then the bugs detected in all of them. */
export function diagnosisLines(runs: readonly Run[], format: Formatter): string[] {
  const { wording, paint, columns } = format;
  const log = runs.map((run) => logLines(run, wording)).find((lines) => lines.length > 0) ?? [];
  const bugTexts = runs.flatMap((run) => {
    const { name } = run.branch;
    return describeHandlerBugs(run, wording).map((text) => (name === null ? text : wording.atEnd.inBranch(name, text)));
  });
  return [
    ...(log.length > 0 ? ['', ...log.flatMap((line) => wrapDiffLine(line, indent, columns))] : []),
    ...bugTexts.flatMap((text) => ['', ...format.prose(text).map(paint.warning)]),
  ];
}
