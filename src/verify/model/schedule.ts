// A schedule describes one test run: how the inputs are sent, and which faults are injected.

import type { RowChange } from '../../common/model/sql.ts';
import type { KnownBug } from '../service-file/service.ts';
import type { TimeColumn } from './aging.ts';
import type { ConsumerFault } from './consumer-fault.ts';
import type { StressWorkload } from './stress.ts';

/** A durable write or external call by the service, described by its kind and target rather than its data. */
export type SideEffect =
  | { readonly kind: 'commit'; readonly writes: readonly Write[] }
  | { readonly kind: 'produce'; readonly topic: string }
  | { readonly kind: 'offset-commit'; readonly group: string; readonly topic: string }
  /**
   * A relay confirms its position in a replication slot. `source` identifies the slot by its publications, or else by
   * its plugin.
   */
  | { readonly kind: 'confirm'; readonly source: string }
  /** A step of a Kafka transaction. The transaction's records take effect only when it commits. */
  | { readonly kind: 'send-offsets' }
  | { readonly kind: 'commit-transaction' }
  /**
   * `path` is set where only the calls to one endpoint are meant, with `*` for an id. So is `operation`, if a header
   * names one. They do not make two side effects different.
   */
  | {
      readonly kind: 'call';
      readonly stub: string;
      readonly method: string;
      readonly path?: string;
      readonly operation?: string;
    };

export interface Write {
  readonly table: string;
  readonly kind: RowChange['kind'];
}

/** One occurrence of a side effect in the baseline, where a fault can be injected. */
export interface FaultPoint {
  /** The side effect at which the fault is injected. */
  readonly change: SideEffect;
  /** The index of the input that causes the side effect. */
  readonly input: number;
  /** The 1-based position among this input's identical side effects. */
  readonly occurrence: number;
  /** The input's next side effect, or null if this is its last. */
  readonly next: SideEffect | null;
  /** The process that causes the side effect, if the service has several and we can tell them apart. */
  readonly process?: string;
}

/**
 * How inputs are sent. `serial` sends each one after the previous one is handled. `twice` also sends each repeatable
 * input a second time.
 */
export type Workload =
  | { readonly way: 'serial' | 'twice' }
  | LateCopyWorkload
  | BadInputWorkload
  | OverlapWorkload
  | LongBacklogWorkload
  | StressWorkload;

/** Sends all inputs one at a time, and then this one again. */
export interface LateCopyWorkload {
  readonly way: 'late-copy';
  readonly input: number;
}

/** Sends the inputs up to `lastInput` one at a time, past one that cannot succeed. Only the others are compared. */
export interface BadInputWorkload {
  readonly way: 'past-bad-input';
  readonly lastInput: number;
}

interface LongBacklogWorkload {
  readonly way: 'long-backlog';
  /** For each input, how many copies pile up; 0 if it does not repeat. */
  readonly counts: readonly number[];
}

/**
 * Sends `inputs` so that they overlap. Other inputs that precede the last of them are sent first, one at a time. Later
 * inputs are not sent.
 */
export interface OverlapWorkload {
  /**
   * With `backlog`, the service cannot fetch or read its outbox until all `inputs` are sent. With `race`, the second
   * input is sent while a fault holds the first. With `spaced`, all the others are, with pauses between them.
   */
  readonly way: 'backlog' | 'race' | 'spaced';
  readonly inputs: readonly number[];
  /**
   * The number of instances running when the inputs are sent. In a race, the second instance gets the second request.
   */
  readonly copies: 1 | 2;
  /**
   * Whether an input spans several transactions and another input may see its intermediate state. Even a correct
   * service may then match no serial order.
   */
  readonly interleaves: boolean;
  /** Set if the result of another order of the inputs deserves a warning, because each was acknowledged in turn. */
  readonly expectsOrder?: true;
  /** If set, only one partition of this topic has a backlog: the one that gets the first input's event. */
  readonly laggingTopic?: string;
}

export type Fault = SideEffectFault | StatementFault | ServerRestart | PoisonFault | ConsumerFault;

export interface SideEffectFault {
  /**
   * - `kill` kills the service after the side effect is applied, but before the reply. `kill-process` kills only
   *   `process`.
   * - `outage` fails a dozen consecutive attempts.
   * - `hold` holds the side effect until the service acknowledges its input, and then kills the service.
   * - `takeover` freezes the service at the side effect until a second instance takes over the record.
   * - `delay` holds the side effect until the service has done all the other work that it can.
   * - `stall` holds it until the remaining inputs have arrived.
   * - `sigterm`, `join` and `leave` hold it while the service receives SIGTERM, or a second instance starts or stops.
   */
  readonly kind:
    | ('kill' | 'lost-request' | 'lost-reply' | 'error' | 'outage' | 'hold' | 'takeover')
    | ('delay' | 'stall' | 'sigterm' | 'join' | 'leave' | 'kill-process');
  readonly faultPoint: FaultPoint;
  /** How many identical side effects the earlier inputs in the backlog cause. */
  readonly earlier?: number;
  readonly process?: string;
  /** Set for a stall of a fixed length, which holds either the request or the reply. */
  readonly stall?: { readonly milliseconds: number; readonly holds: 'request' | 'reply' };
  /** Makes an `error` HTTP 429 or one that Kafka clients retry, or holds a `lost-reply` until the client gives up. */
  readonly answer?: 'rate-limit' | 'retriable' | 'late-reply';
  /** Set if a long downtime follows a `kill`. These heartbeats are aged before the service starts again. */
  readonly heartbeats?: readonly TimeColumn[];
  /** If set, a `delay` holds a statement with this normalized text, before PostgreSQL receives it. */
  readonly shape?: string;
  /** How often the same transaction runs that statement before the held one. */
  readonly earlierExecutions?: number;
}

/** A client library retries the second one by itself, unless it is told not to. The first reaches the application. */
export const kafkaErrors = { notRetriable: 'UNKNOWN_SERVER_ERROR', retriable: 'NOT_ENOUGH_REPLICAS' } as const;

export interface StatementFault {
  readonly kind: 'statement';
  readonly input: number;
  /** The first statement with this normalized text fails. If null, a login fails instead. */
  readonly shape: string | null;
  /** The error to inject. */
  readonly trouble: 'deadlock' | 'timeout' | 'read-only' | 'dead-connection' | 'starting-up';
}

/** Restarts a server just before the input is sent. */
export interface ServerRestart {
  readonly kind: 'server-restart';
  readonly input: number;
  readonly server: 'postgres' | 'kafka';
  /** If set, only the replication streams stop, and their clients are not notified. */
  readonly isSilent?: true;
}

export type PoisonFault = GarbageFault | PermanentErrorFault;

/** Inserts a record before the input. Its value is malformed, unless `content` says otherwise. */
export interface GarbageFault {
  readonly kind: 'garbage';
  readonly input: number;
  readonly content?: OddContent;
}

/** A null value, or `{}`. */
export type OddContent = 'tombstone' | 'empty';

/** A dependency rejects one of the input's requests every time. */
export type PermanentErrorFault = { readonly kind: 'refusal'; readonly input: number } & (RefusedWrite | RefusedSend);

/** The write is rejected whenever it contains this input value. */
export interface RefusedWrite {
  readonly shape: string;
  readonly value: string;
}

export interface RefusedSend {
  /** A call or a produce. */
  readonly send: SideEffect;
  /** Whether the input's values occur in no other input's request, so that they identify a retry that differs. */
  readonly hasOwnValues: boolean;
}

/** All schedule kinds, in report order. They are part of stored ids: `two-copies` means two service instances. */
export const scheduleKinds = [
  'kill',
  'lost-request',
  'lost-reply',
  'error',
  'twice',
  'hold',
  'outage',
  'two-copies',
  'backlog',
  'race',
  'slow',
  'statement',
  'deploy',
  'rebalance',
  'restart',
  'process',
  'poison',
  'recovery',
  'fetch',
  'retention',
  'long-backlog',
  'rate-limit',
  'late-reply',
  'refusal',
  'late-copy',
  'downtime',
  'stress',
] as const;

export interface Schedule<Injected extends Fault = Fault> {
  /** The id that `--replay` accepts: a fault point number and a letter, such as `3c`, or the kind and a number. */
  readonly id: string;
  readonly kind: (typeof scheduleKinds)[number];
  readonly workload: Workload;
  /** Each fault is armed when the previous one fires. */
  readonly faults: readonly Injected[];
  /**
   * Set if the schedule targets work whose design we do not recognize. If it cannot hold that work or start a second
   * instance, it does not apply.
   */
  readonly isOptional?: true;
}

export const serialWorkload: Workload = { way: 'serial' };

export const isOverlapWorkload = (workload: Workload): workload is OverlapWorkload => 'inputs' in workload;
export const laggingTopicOf = ({ workload }: Schedule): string | undefined =>
  isOverlapWorkload(workload) ? workload.laggingTopic : undefined;
/** Whether one input can never be processed, and the others are sent one at a time. */
export const hasBadInput = ({ workload }: Schedule): boolean => workload.way === 'past-bad-input';
export const isPoison = (fault: Fault | undefined): fault is PoisonFault =>
  fault?.kind === 'garbage' || fault?.kind === 'refusal';
export const isRefusedSend = (fault: Fault | undefined): fault is PermanentErrorFault & RefusedSend =>
  fault?.kind === 'refusal' && 'send' in fault;
/** Whether the fault only makes inputs overlap, and nothing fails. */
export const isDelay = ({ kind }: Fault): boolean => kind === 'delay' || kind === 'stall';
export const faultedInput = (fault: Fault): number => ('faultPoint' in fault ? fault.faultPoint.input : fault.input);

export type Trigger = KnownBug['after'][number];

const triggerByFault: Readonly<Record<Fault['kind'], Trigger>> = {
  kill: 'kill',
  'kill-process': 'kill',
  hold: 'kill',
  sigterm: 'kill',
  'lost-request': 'error',
  'lost-reply': 'error',
  error: 'error',
  outage: 'error',
  fetch: 'error',
  retention: 'error',
  statement: 'error',
  'server-restart': 'error',
  garbage: 'poison',
  refusal: 'poison',
  delay: 'overlap',
  stall: 'overlap',
  takeover: 'overlap',
  join: 'overlap',
  leave: 'overlap',
};

export const faultTrigger = ({ kind }: Fault): Trigger => triggerByFault[kind];

/** Returns the category of event that triggers a difference in this schedule, as used in `known`. */
export function scheduleTrigger({ workload, faults: [fault] }: Schedule): Trigger {
  if (workload.way === 'stress') return 'stress';
  if (fault) return faultTrigger(fault);
  return workload.way === 'twice' || workload.way === 'late-copy' ? 'repeat' : 'overlap';
}

/** Returns the first fault's injection point, or null if that fault does not target a side effect. */
export function firstFaultPoint({ faults: [first] }: Schedule): FaultPoint | null {
  return first && 'faultPoint' in first ? first.faultPoint : null;
}

/** Returns the id to pass to `--replay`. For a stress schedule, it also selects the inputs and faults of the result. */
export function replayId({ id, workload }: Schedule): string {
  return workload.way === 'stress' ? (workload.summary?.replayId ?? id) : id;
}
