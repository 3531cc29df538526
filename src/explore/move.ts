import type { Fault, FaultKind } from '../model/fault.js';
import type { Operation } from '../model/names.js';

/** What somebody does next: an operation of its program, the next step of its script, a new life, or what was on its way arrives. */
export type Deed = Operation | 'step' | 'restart' | 'arrival';

/** One thing that can happen next, as plain data. */
export interface Move {
  readonly actor: string;
  readonly deed: Deed;
  /** What happens to the operation; null where all goes well. */
  readonly fault: FaultKind | null;
  /** Which operation of that name it is in its unit of work; absent for the first. */
  readonly occurrence?: number;
  /** The partition that answers a fetch first; absent unless several have a record. */
  readonly firstPartition?: number;
}

/** Errors that stand for all others of their kind: a program that is told one of them knows as much as of any other. */
const errors: Readonly<Partial<Record<Operation, string>>> = {
  rollback: '57P01',
  fetch: 'TOPIC_AUTHORIZATION_FAILED',
  'commit-offset': 'COORDINATOR_NOT_AVAILABLE',
  join: 'COORDINATOR_NOT_AVAILABLE',
  leave: 'COORDINATOR_NOT_AVAILABLE',
  produce: 'NOT_ENOUGH_REPLICAS',
  effect: 'REFUSED',
};

/** Out of memory: what a statement can meet at any time. */
const errorOfStatements = '53200';

/** The fault of a kind, as a free run inflicts it on an operation. What comes late comes when somebody says so. */
export function faultOf(kind: FaultKind, operation: Operation): Fault {
  if (kind === 'error') return { kind, code: errors[operation] ?? errorOfStatements };
  if (kind === 'delay' || kind === 'late-reply') return { kind, until: { at: 'end' } };
  return { kind };
}

export function moveText({ actor, deed, fault, firstPartition }: Move): string {
  if (firstPartition !== undefined) return `${actor} ${deed} partition ${firstPartition}`;
  return fault === null ? `${actor} ${deed}` : `${actor} ${deed} ${fault}`;
}
