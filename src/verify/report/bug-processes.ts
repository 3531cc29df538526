// Finds which of a service's processes have a bug. This never affects grouping, on which `known` entries depend.

import { selectProcessLines } from '../model/process-log.ts';
import type { BaselineSummary, ScheduleResult } from '../model/result.ts';
import type { FaultPoint, SideEffect } from '../model/schedule.ts';
import { isSameSideEffect } from '../model/side-effect.ts';
import { findBugOrigin } from '../origin/bug-origin.ts';
import { faultPointsOfInput } from '../origin/operations.ts';
import type { Service } from '../service-file/service.ts';
import { scheduleFinding } from '../verdict/symptoms.ts';

export interface BuggyProcess {
  readonly name: string;
  /** The side effect at which the bug starts, or null if the process only exits. */
  readonly effect: SideEffect | null;
  readonly log: readonly string[];
}

const maxLastLogLines = 3;

/** Returns nothing if the service has one process, or if `shown` does not reveal its process. */
export function findBuggyProcesses(
  shown: ScheduleResult,
  reproductions: readonly ScheduleResult[],
  summary: BaselineSummary,
  service: Service,
): BuggyProcess[] {
  const processes = service.processes.length > 1 ? findInSchedule(shown, summary, service) : [];
  if (processes.length === 0) return [];
  // With overlapping inputs, a difference may be attributed to the wrong process.
  const serialRuns = reproductions.filter(
    ({ schedule: { workload } }) => workload.way === 'serial' || workload.way === 'twice',
  );
  processes.push(...serialRuns.flatMap((result) => findInSchedule(result, summary, service)));
  return processes.filter((process) => processes.find(({ name }) => name === process.name) === process);
}

function findInSchedule(result: ScheduleResult, summary: BaselineSummary, service: Service): BuggyProcess[] {
  const origin = findBugOrigin(result, summary, service);
  const faultPoints = origin ? [origin.faultPoint, ...origin.parallelFaultPoints] : [];
  const writers = faultPoints.flatMap((faultPoint) => {
    const name = findWritingProcess(faultPoint, result, summary);
    return name === undefined ? [] : { name, effect: faultPoint.change, log: selectLogLines(result, name) };
  });
  const { outcome } = result;
  const symptom = outcome.kind === 'policy' ? outcome.warning : scheduleFinding(result)?.diagnosis;
  const exited = symptom && 'process' in symptom ? symptom.process : null;
  return exited ? [...writers, { name: exited, effect: null, log: selectLogLines(result, exited) }] : writers;
}

/** If several processes have the same side effect, the state does not show whose went wrong, but the log may. */
function findWritingProcess(
  faultPoint: FaultPoint,
  result: ScheduleResult,
  summary: BaselineSummary,
): string | undefined {
  const equalFaultPoints = faultPointsOfInput(faultPoint.input, summary).filter(({ change }) =>
    isSameSideEffect(change, faultPoint.change),
  );
  const names = [faultPoint, ...equalFaultPoints].flatMap(({ process }) => process ?? []);
  return names.find((name) => readNewLines(result, name).length > 0) ?? faultPoint.process;
}

function readNewLines(result: ScheduleResult, process: string): string[] {
  const finding = scheduleFinding(result);
  return selectProcessLines(finding?.newProcessLines ?? finding?.newLogLines ?? [], process);
}

/** Returns the log lines to show for a schedule: those of one process, or of the whole service. */
export function selectLogLines(result: ScheduleResult, process?: string): readonly string[] {
  const { outcome } = result;
  const selectLastLines = (log: readonly string[] = []) =>
    (process ? selectProcessLines(log, process) : log).slice(-maxLastLogLines);
  if (outcome.kind === 'policy' && 'log' in outcome.warning) return selectLastLines(outcome.warning.log);
  const finding = scheduleFinding(result);
  if (!finding) return [];
  const newLines = process ? readNewLines(result, process) : finding.newLogLines;
  return finding.diagnosis.name === 'stuck' && newLines.length === 0 ? selectLastLines(finding.log) : newLines;
}
