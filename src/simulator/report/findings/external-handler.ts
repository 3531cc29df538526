import { findBugPatterns } from '../../bug-patterns/bug-patterns.ts';
import type { Run } from '../../engine/run.ts';
import { matchesBuiltIn } from '../../invariants/matches-built-in.ts';
import type { BranchDocument } from '../../json-trace/document.ts';
import type { Wording } from '../../messages/wordings.ts';
import type { OperationDone, TraceEvent } from '../../trace/event.ts';
import { runsExternalHandler } from '../../trace/external-handler.ts';
import { eventsOf, groupBySteps } from '../../trace/steps.ts';
import type { WorldState } from '../../trace/world-state.ts';
import { sqlText } from '../narration/sql.ts';

type Messages = Pick<Wording, 'programReport'>;

const maxLines = 40;

export function externalHandlerProcesses(world: WorldState): string[] {
  return [...world.processes.keys()].filter((process) => runsExternalHandler(process, world));
}

/** Says which rows were not compared with those of the built-in variant, and why. */
export function comparisonNotes(invariants: Run['invariants'], { evidence }: Pick<Wording, 'evidence'>): string[] {
  return invariants.flatMap(({ name, reason }) =>
    name === matchesBuiltIn && reason ? evidence[reason.code](reason.args) : [],
  );
}

/** Describes the bugs detected in external handlers if the run did not pass. */
export function describeHandlerBugs(run: Run, { programReport: texts }: Messages): string[] {
  return findBugsInFailedRun(run).map(({ kind, step }) => {
    const { name, what: description, advice } = texts.bugPatterns[kind];
    return `${texts.bugInStep(step, name)} ${description} ${advice}`;
  });
}

function hasFailedProgram({ verdict, world }: Run): boolean {
  const isAsExpected = verdict === 'as-expected';
  return !isAsExpected && externalHandlerProcesses(world).length > 0;
}

function findBugsInFailedRun(run: Run): ReturnType<typeof findBugPatterns> {
  if (!hasFailedProgram(run)) return [];
  return findBugPatterns(run).filter(({ process }) => runsExternalHandler(process, run.world));
}

/** Renders each external handler's log if the run did not pass: a heading, then lines indented by two spaces. */
export function logLines(run: Run, { programReport: texts }: Messages): string[] {
  return [...collectLogs(run)].flatMap(([process, lines]) => renderList(texts.log(process), lines));
}

export function programSummaries(run: Run): NonNullable<BranchDocument['programs']> {
  return externalHandlerProcesses(run.world).map((process) => ({
    process,
    mistakes: findBugsInFailedRun(run).flatMap((pattern) => (pattern.process === process ? [pattern.kind] : [])),
    log: collectLogs(run).get(process) ?? [],
  }));
}

function collectLogs({ trace, verdict }: Run): ReadonlyMap<string, readonly string[]> {
  const logs = new Map<string, readonly string[]>();
  if (verdict === 'as-expected') return logs;
  for (const { process, lines } of eventsOf(trace, 'program-log'))
    logs.set(process, [...(logs.get(process) ?? []), ...lines].slice(-maxLines));
  for (const { process, log } of eventsOf(trace, 'program-failed')) logs.set(process, log);
  return logs;
}

/**
 * Renders the detected bugs, the most relevant step and the log, for reports without a timeline. Empty unless an
 * external handler did not pass.
 */
export function programDetails(run: Run, wording: Messages): string[] {
  if (!hasFailedProgram(run)) return [];
  return [...describeHandlerBugs(run, wording), ...relevantStepLines(run, wording), ...logLines(run, wording)];
}

/**
 * Renders the statements and handler responses from the step with the first bug or violation, or else from the last
 * step that has any.
 */
function relevantStepLines(run: Run, { programReport: texts }: Messages): string[] {
  const lineOf = (event: TraceEvent): string | [] => {
    if (event.kind === 'concluded' && runsExternalHandler(event.process, run.world))
      return `→ ${event.outcome}${event.reason ? `: ${event.reason}` : ''}`;
    if (event.kind !== 'operation' || !event.sql || !runsExternalHandler(event.actor, run.world)) return [];
    const failure = event.error?.code ?? event.fault?.kind;
    return sessionLabel(event) + sqlText(event.sql) + (failure ? `  ✗ ${failure}` : '');
  };
  const steps = groupBySteps(run.trace)
    .map(({ began, events }) => ({ step: began.step, lines: events.flatMap(lineOf) }))
    .filter(({ lines }) => lines.length > 0);
  const unexpectedViolation = run.invariants.find(
    ({ verdict, expectsViolation: isExpected }) => verdict === 'violated' && !isExpected,
  );
  const firstProblemStep = findBugsInFailedRun(run)[0]?.step ?? unexpectedViolation?.evidence[0]?.step;
  const relevantStep = steps.find(({ step }) => step === firstProblemStep) ?? steps.at(-1);
  return relevantStep ? renderList(texts.statements(relevantStep.step), relevantStep.lines.slice(-maxLines)) : [];
}

/** Labels a statement that an external handler sent while another of its connections was in a transaction. */
export function sessionLabel({ actor, ofProgram }: OperationDone): string {
  return ofProgram && ofProgram.session !== actor ? `[${ofProgram.session}] ` : '';
}

export function renderList(heading: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : [heading, ...lines.map((line) => `  ${line.replaceAll('\t', '    ')}`)];
}
