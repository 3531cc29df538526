// Fault types. Their descriptions are in fault-descriptions.ts, so that the page and `--help` can load this file
// without them.

export interface FaultTraits {
  /** What happens to the request. The server executes a `delayed` one when it arrives. */
  readonly request: 'unsent' | 'lost' | 'delayed' | 'refused' | 'executed';
  /** What happens to the sender. This also decides which value the fault takes; see {@link Fault}. */
  readonly client: 'crashes' | 'gets-no-reply' | 'gets-error' | 'waits';
  /** Whether `explore` injects the fault by default, and whether challenges can use it. */
  readonly isDefault: boolean;
}

/**
 * The traits of each fault. Code should query these traits instead of listing fault names. Help text and menus use this
 * order.
 */
const faultTraits = {
  'crash-before': { request: 'unsent', client: 'crashes', isDefault: true },
  'crash-after': { request: 'executed', client: 'crashes', isDefault: true },
  'lost-request': { request: 'lost', client: 'gets-no-reply', isDefault: true },
  'lost-reply': { request: 'executed', client: 'gets-no-reply', isDefault: true },
  error: { request: 'refused', client: 'gets-error', isDefault: true },
  delay: { request: 'delayed', client: 'waits', isDefault: false },
  'late-reply': { request: 'executed', client: 'waits', isDefault: false },
} as const satisfies Record<string, FaultTraits>;

export type FaultKind = keyof typeof faultTraits;

type KindWithClientEffect<Client extends FaultTraits['client']> = {
  [Kind in FaultKind]: (typeof faultTraits)[Kind]['client'] extends Client ? Kind : never;
}[FaultKind];

export type DelayKind = KindWithClientEffect<'waits'>;

/** When a message in flight arrives: just before a labeled step, after a delay, or at the end of the run. */
export type Arrival =
  | { readonly at: 'step'; readonly label: string }
  | { readonly at: 'after'; readonly milliseconds: number }
  | { readonly at: 'end' };

/**
 * A failure of one operation, somewhere between sending the request and receiving the reply.
 *
 * A lost SQL request or reply also ends the session. `noticed` says when PostgreSQL detects that (default: at once).
 * With `connection: kept`, the client only stops waiting for the reply to its COMMIT, and the session stays open.
 * With `retries: fail`, every retry of the Kafka client fails too, so the application gets the error.
 */
export type Fault =
  | { readonly kind: KindWithClientEffect<'crashes'> }
  | {
      readonly kind: KindWithClientEffect<'gets-no-reply'>;
      readonly noticed?: Arrival;
      readonly connection?: 'kept';
      readonly retries?: 'fail';
    }
  | { readonly kind: KindWithClientEffect<'gets-error'>; readonly code: string; readonly retries?: 'fail' }
  /** Later operations may overtake the delayed request or reply. */
  | { readonly kind: DelayKind; readonly until: Arrival };

export const FAULT_KINDS = Object.keys(faultTraits) as readonly FaultKind[];

/**
 * Excludes delays. For a program that awaits each reply, a delay is equivalent to another schedule, and in a challenge the
 * student would have to choose a duration.
 */
export const defaultFaults: readonly FaultKind[] = FAULT_KINDS.filter((kind) => faultTraits[kind].isDefault);

/** A graceful shutdown before an operation. Only a search injects it; in a scenario, it is a `restart` step. */
export const SHUTDOWN = 'shutdown';

/** The consumer of an entry loses its partitions. Only a search injects it; in a scenario, it is a `rebalance` step. */
export const REBALANCE = 'rebalance';

export type SearchFault = FaultKind | typeof SHUTDOWN | typeof REBALANCE;

export const SEARCH_FAULTS: readonly SearchFault[] = [...FAULT_KINDS, SHUTDOWN, REBALANCE];

export const defaultSearchFaults: readonly SearchFault[] = [...defaultFaults, SHUTDOWN];

/** A fault name, any other string, or no value. */
type Name = string | null | undefined;

const traitsByName = new Map<Name, FaultTraits>(Object.entries(faultTraits));

/** Returns what the fault does to the request, or undefined if `name` is not a fault. */
export function effectOnRequest(name: Name): FaultTraits['request'] | undefined {
  return traitsByName.get(name)?.request;
}

export function isCrash(name: Name): name is KindWithClientEffect<'crashes'> {
  return traitsByName.get(name)?.client === 'crashes';
}

/** Whether the fault drops the request or its reply. */
export function isLoss(name: Name): name is KindWithClientEffect<'gets-no-reply'> {
  return traitsByName.get(name)?.client === 'gets-no-reply';
}

export function isError(name: Name): name is KindWithClientEffect<'gets-error'> {
  return traitsByName.get(name)?.client === 'gets-error';
}

/** Whether the fault delays the request or its reply. */
export function isDelay(name: Name): name is DelayKind {
  return traitsByName.get(name)?.client === 'waits';
}

/** Whether the fault is written with a value, as in `{delay: 5s}`, rather than as a plain word. */
export function takesValue(name: Name): name is KindWithClientEffect<'gets-error' | 'waits'> {
  return isError(name) || isDelay(name);
}

export const DELAY_KINDS: readonly DelayKind[] = FAULT_KINDS.filter(isDelay);

/** The fault that looks the same to the client, but keeps the server from executing the request now. */
export function withoutExecution(kind: FaultKind): FaultKind {
  const { request, client } = faultTraits[kind];
  const isUnexecutedForm = (other: FaultKind) =>
    faultTraits[other].client === client && effectOnRequest(other) !== 'executed';
  return request === 'executed' ? (FAULT_KINDS.find(isUnexecutedForm) ?? kind) : kind;
}

/** Whether the client's own retries fail too. */
export function outlastsRetries(fault: Fault | null): boolean {
  return fault !== null && 'retries' in fault;
}
