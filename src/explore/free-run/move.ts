import { type Fault, type FaultKind, isDelay, isError, isLoss, type SearchFault } from '../../common/model/fault.ts';
import type { Operation } from '../../common/model/names.ts';
import { TRANSACTION_OPERATIONS } from '../../common/model/names.ts';
import type { RetryPolicy } from '../../simulator/engine/operations/server-call.ts';

/**
 * A process's next operation, an actor's next step, a restart after a crash, the arrival of a delayed message, the
 * clock's next `advance` step, or an optional action.
 */
export type MoveAction = Operation | 'step' | 'restart' | 'arrival' | 'advance' | 'start' | OptionalAction;

/**
 * An action that is offered only when nothing but the clock can move. `redeliver` redelivers a process's failed record,
 * and `end` ends the schedule even though moves remain. `late-advance` continues a finished schedule; see `late-work.ts`.
 * `tick` moves the clock to the next timer of a module. `stand-by` is also offered while unused instances can move; see `standby.ts`.
 */
export type OptionalAction = 'redeliver' | 'end' | 'late-advance' | 'tick' | 'stand-by';

/** The name of the participant that performs `advance` and `end`. It is not a valid name in a scenario. */
export const clockName = '(clock)';

export function isOptional({ action }: Move): boolean {
  return ['redeliver', 'end', 'late-advance', 'tick', 'stand-by'].includes(action);
}

export function extendsSlowStatement({ action, form }: Move): boolean {
  return action === 'tick' && form === 'lasting';
}

/** An actor's step that faults can hit. */
export interface StepFaultPoint {
  /** The index of the step in the original branch. */
  readonly step: number;
  readonly operation: Operation;
  /** How many times the step sends the operation. */
  readonly count: number;
}

/** One action of one participant, as plain data. A schedule is a sequence of moves. */
export interface Move {
  readonly actor: string;
  readonly action: MoveAction;
  /** The fault injected into the operation, if any. */
  readonly fault: SearchFault | null;
  /**
   * The second form of a fault: it outlasts the client's retries, or it is an ordinary rebalance of an entry. A `lasting`
   * tick extends a slow statement, which is no further fault.
   */
  readonly form?: 'lasting' | 'ordinary';
  /** Present if the fault is in an actor's step. */
  readonly site?: StepFaultPoint;
  /** Counts operations of this name within the unit of work, or within an actor's step; absent for the first. */
  readonly occurrence?: number;
  /** The line of inline code that sends the operation, from 1. */
  readonly codeLine?: number;
  /** The partition that a fetch reads first; absent unless several have a record. */
  readonly firstPartition?: number;
  /** The time that passes in a `late-advance`. */
  readonly milliseconds?: number;
  /** Which of a module's choices is taken, from 0; absent for the first. */
  readonly choice?: number;
  /** Marks a `tick` while operations are pending. It counts against the bound like a fault. */
  readonly isEarly?: true;
  /** The module that a `tick` freezes first; see `pause.ts`. */
  readonly straggler?: string;
  /** The pollers that the clock's `stand-by` takes out of the run; see `standby.ts`. */
  readonly absent?: readonly string[];
}

/** One representative error per operation. Other codes would give the program no more information. */
const errorCodes: Readonly<Partial<Record<Operation, string>>> = {
  rollback: '57P01',
  fetch: 'KAFKA_STORAGE_ERROR',
  'commit-offset': 'COORDINATOR_NOT_AVAILABLE',
  join: 'COORDINATOR_NOT_AVAILABLE',
  leave: 'COORDINATOR_NOT_AVAILABLE',
  produce: 'NOT_ENOUGH_REPLICAS',
  'init-transactions': 'COORDINATOR_NOT_AVAILABLE',
  'send-offsets': 'COORDINATOR_NOT_AVAILABLE',
  'commit-transaction': 'COORDINATOR_NOT_AVAILABLE',
  'abort-transaction': 'COORDINATOR_NOT_AVAILABLE',
  effect: 'REFUSED',
};

/** Out of memory, which can hit any SQL statement. */
const statementErrorCode = '53200';

/** A poll throws this one. That would end a process, as a crash does, so only an actor gets it. */
const actorFetchErrorCode = 'TOPIC_AUTHORIZATION_FAILED';

interface FaultTarget {
  readonly form?: Move['form'] | undefined;
  /** How the simulated Kafka client retries the operation. */
  readonly retryPolicy?: RetryPolicy | undefined;
  readonly isActor?: boolean;
}

/** The faults that a search injects in both forms, because even a retry that succeeds leaves a trace. */
export function listRetriedFaults(policy: RetryPolicy | undefined): readonly FaultKind[] | null {
  return policy?.duplicates && policy.retries > 0 ? ['lost-reply'] : null;
}

const retriedCalls: ReadonlySet<Operation> = new Set(['commit-offset', ...TRANSACTION_OPERATIONS]);

/** Whether the client would retry after the fault. A commit's error is final even without `retries: fail`. */
export function causesRetry(kind: FaultKind, operation: Operation): boolean {
  return operation === 'produce' ? isLoss(kind) || isError(kind) : retriedCalls.has(operation) && isLoss(kind);
}

/**
 * The concrete fault that a free run injects. A delay lasts until an `arrival` move or the end of the run. A fault that
 * a retry would hide completely outlasts the retries.
 */
export function createFault(
  kind: FaultKind,
  operation: Operation,
  { form, retryPolicy, isActor }: FaultTarget = {},
): Fault {
  const isRetried = retryPolicy !== undefined && retryPolicy.retries > 0 && causesRetry(kind, operation);
  const isLasting = form === 'lasting' || (isRetried && !listRetriedFaults(retryPolicy)?.includes(kind));
  const retries = isLasting && ({ retries: 'fail' } as const);
  const code = isActor && operation === 'fetch' ? actorFetchErrorCode : (errorCodes[operation] ?? statementErrorCode);
  if (isError(kind)) return { kind, code, ...retries };
  if (isDelay(kind)) return { kind, until: { at: 'end' } };
  return isLoss(kind) ? { kind, ...retries } : { kind };
}

export function moveText(move: Move): string {
  const { actor, action: name, choice, fault, form, firstPartition, site, occurrence = 1, absent } = move;
  if (absent) return `${absent} ${name}`;
  const action = choice ? `${name}#${choice}` : name;
  if (site) return `${actor} ${action} ${form ? `${form} ${fault}` : fault} at ${site.operation} ${occurrence}`;
  if (firstPartition !== undefined) return `${actor} ${action} partition ${firstPartition}`;
  if (form) return `${actor} ${action} ${form} ${fault}`;
  return fault === null ? `${actor} ${action}` : `${actor} ${action} ${fault}`;
}
