// Reads an actor's steps as a program: its units of work, and which of them it can repeat.
// See docs/reference/testing/explore.md.

import type { BranchSpec, Scenario, Step } from '../../simulator/scenario/scenario.ts';
import { topicsOf } from '../../simulator/trace/world-event.ts';
import type { Script, ScriptedStep } from './script.ts';
import { commitsOffset, ignoresConflict, isSend, namesReadBy, sqlWords, stepTable, stepVerb } from './step-facts.ts';

/**
 * How an actor recovers. A consumer or relay finds its work again after a restart; a writer cannot, because its request
 * is lost.
 */
export type ActorRole = 'consumer' | 'relay' | 'writer';

export interface ActorUnit {
  readonly role: ActorRole;
  readonly steps: readonly ScriptedStep[];
  /** The fetch or the outbox query that finds the work; null for a writer. */
  readonly poll: ScriptedStep | null;
}

export interface ActorPlan {
  /** The actor's role; null if it gets no faults and runs each step once. */
  readonly role: ActorRole | null;
  readonly units: readonly ActorUnit[];
  /** The steps before the first poll that a restarted actor needs again, such as `seek`. */
  readonly startup: readonly ScriptedStep[];
  /** A restarted producer takes this step even if it has no work left, which aborts its open transaction. */
  readonly init: ScriptedStep | null;
  /** Whether the last unit repeats while there is work. */
  readonly repeatsLastUnit: boolean;
  /** Whether a unit may depend on the replies in an earlier one. */
  readonly carriesState: boolean;
  /** Whether the actor has a `join` step. */
  readonly hasJoinStep: boolean;
}

interface ActorContext {
  /** The topics that the actor consumes. */
  readonly topics: readonly string[];
  readonly hasProcesses: boolean;
  readonly isOutbox: (table: string) => boolean;
}

export function planActors(
  { actors, databases, processes }: Scenario,
  { groups }: BranchSpec,
  { steps }: Script,
): Map<string, ActorPlan> {
  const sources = databases.flatMap(({ bindings }) => bindings ?? []).filter(({ role }) => role === 'source');
  return new Map(
    actors.map(({ name, consumer }) => {
      const script = steps.get(name) ?? [];
      const deletedFromTables = script.flatMap(({ step }) => (stepVerb(step) === 'delete' ? stepTable(step) : []));
      const queues = sources.filter(({ table, pendingColumns }) => pendingColumns || deletedFromTables.includes(table));
      const isOutbox = (table: string) => /outbox/i.test(table) || queues.some((queue) => queue.table === table);
      const topics = groups.filter((group) => group.name === consumer?.group).flatMap(topicsOf);
      return [name, planActor(script, { topics, isOutbox, hasProcesses: processes.length > 0 })];
    }),
  );
}

function planActor(script: readonly ScriptedStep[], context: ActorContext): ActorPlan {
  const fetches = findUnitFetches(script);
  const polls = fetches.length > 0 ? fetches : findOutboxQueries(script, context);
  let role: ActorPlan['role'] = 'writer';
  if (fetches.length > 0) role = 'consumer';
  else if (polls.length > 0) role = 'relay';
  const hasJoinStep = script.some(({ step }) => step.action === 'join');
  // A group waits for a crashed member's session timeout, and the script does not advance the clock for that.
  if (hasJoinStep || !canRecover(script, role, context)) {
    const units = [{ role: 'writer', steps: script, poll: null }] as const;
    return { role: null, units, startup: [], init: null, repeatsLastUnit: false, carriesState: true, hasJoinStep };
  }
  const units = splitIntoUnits(script, polls, role);
  // A final fetch only confirms that nothing is left. In a different order, it would consume a record and drop it.
  const lastUnit = units.at(-1);
  const endsWithLonePoll = lastUnit?.poll && lastUnit.steps.length === 1;
  if (endsWithLonePoll) {
    const lastWorkingIndex = units.findLastIndex(({ steps }) => steps.length > 1);
    if (canLoop(units[lastWorkingIndex], context)) units.splice(lastWorkingIndex + 1);
  }
  const [first] = units;
  const hasStartupUnit = role !== 'writer' && first && !first.poll;
  return {
    role,
    units,
    startup: hasStartupUnit ? first.steps.filter(({ step }) => preparesClient(step)) : [],
    init: script.find(({ step }) => step.action === 'init-transactions') ?? null,
    repeatsLastUnit: canLoop(units.at(-1), context),
    carriesState: units.some(dependsOnEarlierUnit),
    hasJoinStep,
  };
}

function canRecover(
  script: readonly ScriptedStep[],
  role: ActorRole,
  { isOutbox, hasProcesses }: ActorContext,
): boolean {
  const hasStep = (test: (step: Step) => boolean) => script.some(({ step }) => test(step));
  // The script hard-codes which pass sees the duplicate, so neither pass is valid after a different crash.
  const hasIgnoredConflict = () => script.some(({ step }, index) => ignoresConflict(step, script[index + 1]?.step));
  if (script.some(isCrashOrRestart) && hasIgnoredConflict()) return false;
  if (role !== 'writer') return true;
  // This writer only supplies input to the programs: under any fault, that input is either fully written or absent.
  if (hasProcesses && isOneTransaction(script)) return false;
  // A relay that never queries its outbox cannot tell what is left to send.
  if (hasStep(isSend) && !hasStep(isInsertStep) && hasStep((step) => isOutbox(stepTable(step) ?? ''))) return false;
  return hasStep((step) => step.action === 'effect' || step.action === 'commit-transaction' || mayWrite(step));
}

function isOneTransaction(script: readonly ScriptedStep[]): boolean {
  const verbs = script.map(({ step }) => stepVerb(step));
  const sessions = new Set(script.map(({ step }) => step.action === 'sql' && step.session));
  if (verbs.includes(null) || sessions.size > 1) return false;
  const end = verbs.findIndex((verb) => verb === 'commit' || verb === 'rollback');
  return verbs.length === 1 || (verbs[0] === 'begin' && end === verbs.length - 1);
}

/**
 * Finds the fetches that start a unit of work. A new unit starts only after an offset commit or a restart, because
 * uncommitted records would all be redelivered.
 */
function findUnitFetches(script: readonly ScriptedStep[]): ScriptedStep[] {
  const fetchesAndBoundaries = script.filter(
    ({ step }) => step.action === 'fetch' || step.action === 'restart' || commitsOffset(step, script),
  );
  return fetchesAndBoundaries.filter(
    ({ step }, index) => step.action === 'fetch' && fetchesAndBoundaries[index - 1]?.step.action !== 'fetch',
  );
}

/** For each send, the outbox query that supplies its rows, or else the last one before it. */
function findOutboxQueries(script: readonly ScriptedStep[], { isOutbox }: ActorContext): ScriptedStep[] {
  const supplyingQueries = script.flatMap(({ step: send }, index) => {
    if (!isSend(send)) return [];
    const names = namesReadBy(send);
    const queries = script.slice(0, index).filter(({ step }) => !isInsertStep(step) && sqlWords(step).some(isOutbox));
    const supplier = queries.findLast(({ step }) => step.as !== null && names.includes(step.as));
    return supplier ?? queries.findLast(({ step }) => !mayWrite(step)) ?? [];
  });
  return [...new Set(supplyingQueries)];
}

function splitIntoUnits(script: readonly ScriptedStep[], polls: readonly ScriptedStep[], role: ActorRole): ActorUnit[] {
  const starts = new Set(polls.map((poll) => findUnitStart(script, poll)));
  const groups: ScriptedStep[][] = [];
  for (const [index, step] of script.entries()) {
    const bordersRestart = isCrashOrRestart(step) || isCrashOrRestart(script[index - 1]);
    if (index === 0 || starts.has(index) || bordersRestart) groups.push([]);
    groups.at(-1)?.push(step);
  }
  return groups.map((steps) => {
    const poll = steps.find((step) => polls.includes(step)) ?? null;
    return { role: poll ? role : 'writer', steps, poll };
  });
}

/** What begins and ends a transaction in SQL and in Kafka. */
const transactionVerbs = [
  { begin: 'begin', ends: ['commit', 'rollback'] },
  { begin: 'begin-transaction', ends: ['commit-transaction', 'abort-transaction'] },
];

/**
 * Finds where a unit of work starts. A unit includes the BEGIN before its poll. A relay's unit also includes
 * preparatory steps, such as claiming rows.
 */
function findUnitStart(script: readonly ScriptedStep[], poll: ScriptedStep): number {
  const stepsBeforePoll = script.slice(0, script.indexOf(poll));
  const indexAfterRestart =
    stepsBeforePoll.findLastIndex(
      (earlier) => isCrashOrRestart(earlier) || earlier.step.action === 'init-transactions',
    ) + 1;
  const isFirstWork = stepsBeforePoll
    .slice(indexAfterRestart)
    .every(({ step }) => !isSend(step) && !isInsertStep(step));
  if (poll.step.action === 'sql' && isFirstWork) return indexAfterRestart;
  const lastIndexOf = (...verbs: string[]) =>
    stepsBeforePoll.findLastIndex(({ step }) => verbs.includes(stepVerb(step) ?? step.action));
  const openBegins: number[] = [];
  for (const { begin, ends } of transactionVerbs) {
    const beginIndex = lastIndexOf(begin);
    if (beginIndex >= indexAfterRestart && beginIndex > lastIndexOf(...ends)) openBegins.push(beginIndex);
  }
  if (openBegins.length > 0) return Math.min(...openBegins);
  const previous = stepsBeforePoll.at(-1)?.step;
  const readsCursor = previous?.as && stepTable(previous) && namesReadBy(poll.step).includes(previous.as);
  return readsCursor && !mayWrite(previous) ? stepsBeforePoll.length - 1 : stepsBeforePoll.length;
}

/** Whether the unit can repeat: it works for any batch and creates no new work for itself. */
function canLoop(unit: ActorUnit | undefined, { topics, isOutbox }: ActorContext): boolean {
  if (!unit?.poll) return false;
  const steps = unit.steps.map(({ step }) => step);
  const readsPollResult = steps.flatMap(namesReadBy).includes(unit.poll.step.as ?? '');
  if (!readsPollResult) return false;
  if (unit.role === 'relay') return !steps.some((step) => isInsertStep(step) && isOutbox(stepTable(step) ?? ''));
  const sendsToOwnTopic = (step: Step) => 'record' in step && topics.includes(step.record.topic);
  return !steps.some((step) => step.action === 'seek' || commitsFixedOffset(step) || sendsToOwnTopic(step));
}

export function commitsFixedOffset(step: Step): boolean {
  return (step.action === 'commit-offset' || step.action === 'send-offsets') && namesReadBy(step).length === 0;
}

function dependsOnEarlierUnit({ steps }: ActorUnit): boolean {
  // The empty name refers to the last fetched record.
  const definedNames = new Set<string | null>(['']);
  for (const { step } of steps) {
    if (step.action === 'kill-session' || namesReadBy(step).some((name) => !definedNames.has(name))) return true;
    definedNames.add(step.as);
  }
  return false;
}

function preparesClient(step: Step): boolean {
  if (['seek', 'pause', 'resume', 'init-transactions'].includes(step.action)) return true;
  return sqlWords(step)[0] === 'set' || (stepVerb(step) === 'select' && step.as !== null);
}

export function isCrashOrRestart(scripted: ScriptedStep | undefined): boolean {
  return scripted?.step.action === 'crash' || scripted?.step.action === 'restart';
}

function isInsertStep(step: Step): boolean {
  return sqlWords(step).includes('insert');
}

/** Whether the step may write. A SELECT without a table counts, because it may call a function that writes. */
function mayWrite(step: Step): boolean {
  const verb = stepVerb(step);
  if (verb === 'select') return stepTable(step) === null;
  return verb === 'insert' || verb === 'update' || verb === 'delete' || verb === 'other';
}
