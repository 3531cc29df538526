// A table, a topic or an external system rejects every write. The attempts are spread over the outage, so that code
// fails whether it gives up after a number of attempts or after some time.

import { limits } from '../../../common/base/limits.ts';
import type { Fault } from '../../../common/model/fault.ts';
import { tokenize } from '../../../servers/postgres/sql/lexer.ts';
import { EffectCall } from '../../../simulator/engine/operations/effect-call.ts';
import type { ServerCall } from '../../../simulator/engine/operations/server-call.ts';
import { SqlCall } from '../../../simulator/engine/operations/sql-call.ts';
import { isProgress } from '../../../simulator/engine/recovery.ts';
import type { World } from '../../../simulator/engine/world/world.ts';
import type { ScheduledStep } from '../../../simulator/scenario/generate/schedule.ts';
import type { OperationDone, TraceEvent } from '../../../simulator/trace/event.ts';
import { eventsOf } from '../../../simulator/trace/steps.ts';
import { diskFull } from '../derive.ts';
import type { Workload } from '../inputs.ts';
import type { Script, ScriptAction } from './script.ts';
import { isInUnit, listWorkers, takeTurn } from './workers.ts';
import type { WriteTarget } from './writes.ts';

const topicError = 'NOT_ENOUGH_REPLICAS';
const serviceError = '503';
/** A process may need several units of work for one attempt, such as one to release its claim. */
const unitsPerAttempt = 5;
/** The clock switches a table's trigger on and off. */
const switchMilliseconds = 1000;

export interface Outage {
  readonly target: WriteTarget;
  /** They fail for as long as `target` does. The code writes to them only after a failure. */
  readonly fallbacks?: readonly WriteTarget[];
  readonly before: readonly ScheduledStep[];
  /** The milliseconds that the steps of `before` take. */
  readonly startsAfter: number;
  /** The inputs that arrive when it has begun. */
  readonly during: readonly ScheduledStep[];
  readonly after: readonly ScheduledStep[];
  /** In each round, every worker makes an attempt, and then this many milliseconds pass. */
  readonly waits: readonly number[];
  readonly countAttempts: (events: readonly TraceEvent[]) => number;
}

export function listRejected(events: readonly TraceEvent[]): OperationDone[] {
  const codes = [topicError, serviceError, diskFull];
  return eventsOf(events, 'operation').filter(({ error }) => error && codes.includes(error.code));
}

export function writeOutageScript(workload: Workload, outage: Outage): Script {
  const { target, fallbacks = [], before, startsAfter, during, after, waits } = outage;
  const { scenario } = workload;
  const workers = listWorkers(scenario);
  // A module may go on with a request when a timer fires.
  const endpoints = scenario.processes.filter((spec) => spec.module && !workers.includes(spec));
  const names = [...endpoints, ...workers].map(({ name }) => name);
  const finishes = scenario.processes
    .filter(({ module, program }) => module && program !== 'poller')
    .map(({ name }) => ({ run: name, until: 'idle' }) as const);
  const restarts = scenario.processes.map(({ name }) => ({ restart: name }));
  const targets = [target, ...fallbacks];
  const topics = targets.flatMap((failing) => ('topic' in failing ? JSON.stringify(failing.topic) : []));
  const rejections = topics.map((topic) => ({ yaml: `broker: { refuse: { topic: ${topic}, error: ${topicError} } }` }));
  const acceptances = topics.map((topic) => ({ yaml: `broker: { accept: { topic: ${topic} } }` }));
  const withTrigger = targets.filter((failing) => 'table' in failing).filter((table) => isInOwnSchema(workload, table));
  const withFault = targets.filter((failing) => !withTrigger.some((table) => table === failing));
  const hasTrigger = withTrigger.length > 0;
  const lastWait = hasTrigger && !waits.at(-1) ? switchMilliseconds : 0;
  const endsAfter = waits.reduce((sum, wait) => sum + wait, startsAfter + switchMilliseconds + lastWait);
  const work = names.map((run) => ({ run }));
  const [first, ...otherOutages] = withTrigger.map((table) => ({ ...table, after: startsAfter, before: endsAfter }));
  return {
    steps: [before, rejections, during, work, acceptances, restarts, finishes, after].flat(),
    ...(first && { setup: { outage: first, ...(otherOutages.length > 0 && { otherOutages }) } }),
    *follow(world) {
      yield* before;
      yield* rejections;
      if (hasTrigger) yield switchMilliseconds;
      if (withFault.length > 0)
        world.chooseFault = (call) => withFault.map((failing) => chooseFault(call, failing)).find(Boolean) ?? null;
      yield* makeAttempts(world, outage, names);
      world.chooseFault = null;
      yield* acceptances;
      if (lastWait > 0) yield lastWait;
      for (const step of finishes) yield* finishRetries(world, step);
      if (after.length === 0) return;
      yield* restarts.filter(({ restart }) => world.participant(restart).state === 'dead');
      yield* after;
    },
  };
}

function* makeAttempts(world: World, outage: Outage, names: readonly string[]): Generator<ScriptAction> {
  const { events } = world.recorder;
  const isOver = () => outage.countAttempts(events) >= limits.outage.attempts;
  for (const step of outage.during) yield* 'run' in step ? takeTurn(world, step, isOver) : [step];
  for (const wait of outage.waits) {
    // The clock has jumped over the heartbeats of a module that retries, so it renews its lease before others see it.
    const retrying = listRejected(events).flatMap(({ actor }) =>
      world.processes.get(actor)?.spec.module ? actor : [],
    );
    for (const name of new Set([...retrying, ...names])) {
      for (let unit = 0; unit < unitsPerAttempt && !isOver(); unit++) {
        const firstEventIndex = events.length;
        yield* takeTurn(world, { run: name }, isOver);
        const turnEvents = events.slice(firstEventIndex);
        if (listRejected(turnEvents).length > 0 || !turnEvents.some(isProgress)) break;
      }
    }
    if (wait > 0) yield wait;
  }
}

/** A module's backoff may have grown longer than the timers that a step waits for. */
export function* finishRetries(world: World, step: ScheduledStep & { readonly run: string }): Generator<ScriptAction> {
  const deadline = world.now() + limits.recovery.milliseconds;
  while (isInUnit(world, step.run) && world.now() < deadline) {
    yield step;
    if (isInUnit(world, step.run)) yield limits.modules.timerMilliseconds;
  }
}

function isInOwnSchema(
  { scenario, branch }: Workload,
  { database, table }: Extract<WriteTarget, { table: string }>,
): boolean {
  const { schema } = (branch.databases ?? scenario.databases).find(({ name }) => name === database) ?? {};
  const names = [table, table.split('.').at(-1)];
  return schema?.kind === 'custom' && tokenize(schema.sql).some(({ value }) => names.includes(value));
}

function chooseFault(call: ServerCall, target: WriteTarget): Fault | null {
  // The broker rejects the send anyway. With this fault, the client's retries are part of the same attempt.
  if ('topic' in target)
    return call.retriedTopic === target.topic ? { kind: 'error', code: topicError, retries: 'fail' } : null;
  return writesTo(call, target) ? { kind: 'error', code: 'effect' in target ? serviceError : diskFull } : null;
}

/** A built-in schema cannot get a trigger. It has no functions either, so a statement names the tables that it writes. */
function writesTo(call: ServerCall, target: WriteTarget): boolean {
  if (call instanceof EffectCall) return 'effect' in target && call.effect === target.effect;
  if (!(call instanceof SqlCall && 'table' in target) || call.connection.database.name !== target.database)
    return false;
  const words = tokenize(call.request.statement).flatMap(({ kind, value }) => (kind === 'comment' ? [] : value));
  const text = ` ${words.join(' ')} `.replace(/ (?:only|public \.)(?= )/g, '');
  return ['into', 'update', 'delete from'].some((verb) => text.includes(` ${verb} ${target.table} `));
}
