import type { Fault, FaultKind } from '../../model/fault.js';
import type { Operation } from '../../model/names.js';

/** A process's next operation, an actor's next step, a restart after a crash, or the arrival of a delayed message. */
export type MoveAction = Operation | 'step' | 'restart' | 'arrival';

/** One action of one participant, as plain data. A schedule is a sequence of moves. */
export interface Move {
  readonly actor: string;
  readonly action: MoveAction;
  /** The fault injected into the operation, if any. */
  readonly fault: FaultKind | null;
  /** Counts operations of this name within the unit of work; absent for the first. */
  readonly occurrence?: number;
  /** The partition that a fetch reads first; absent unless several have a record. */
  readonly firstPartition?: number;
}

/** One representative error per operation. Other codes would give the program no more information. */
const errorCodes: Readonly<Partial<Record<Operation, string>>> = {
  rollback: '57P01',
  fetch: 'TOPIC_AUTHORIZATION_FAILED',
  'commit-offset': 'COORDINATOR_NOT_AVAILABLE',
  join: 'COORDINATOR_NOT_AVAILABLE',
  leave: 'COORDINATOR_NOT_AVAILABLE',
  produce: 'NOT_ENOUGH_REPLICAS',
  effect: 'REFUSED',
};

/** Out of memory, which can hit any SQL statement. */
const statementErrorCode = '53200';

/** The concrete fault that a free run injects. A delay lasts until an `arrival` move or the end of the run. */
export function faultOf(kind: FaultKind, operation: Operation): Fault {
  if (kind === 'error') return { kind, code: errorCodes[operation] ?? statementErrorCode };
  if (kind === 'delay' || kind === 'late-reply') return { kind, until: { at: 'end' } };
  return { kind };
}

export function moveText({ actor, action, fault, firstPartition }: Move): string {
  if (firstPartition !== undefined) return `${actor} ${action} partition ${firstPartition}`;
  return fault === null ? `${actor} ${action}` : `${actor} ${action} ${fault}`;
}
