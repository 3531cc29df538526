// A schedule is a way to feed the input, and a list of faults.

import type { RowChange } from '../common/model/sql.js';
import type { KnownBug } from './service-file/service.js';

/** A lasting change, by its meaning. */
export type LastingChange =
  | { readonly kind: 'commit'; readonly writes: readonly Write[] }
  | { readonly kind: 'produce'; readonly topic: string }
  | { readonly kind: 'offset-commit'; readonly group: string; readonly topic: string }
  /** A relay confirms a position to a replication slot, which is known by its publications or else by its plugin. */
  | { readonly kind: 'confirm'; readonly source: string }
  /** A step of a Kafka transaction. What the transaction has produced lasts only once it commits. */
  | { readonly kind: 'send-offsets' }
  | { readonly kind: 'commit-transaction' }
  | { readonly kind: 'call'; readonly stub: string; readonly method: string };

export interface Write {
  readonly table: string;
  readonly kind: RowChange['kind'];
}

/** Where a change happens in the run without faults. */
export interface Site {
  readonly change: LastingChange;
  /** The index of the input that causes it. */
  readonly input: number;
  /** From 1, among the equal changes of this input. */
  readonly occurrence: number;
  /** The change that follows it; null for the input's last. */
  readonly next: LastingChange | null;
}

/** `serial` feeds each input when the service has come to rest. `twice` also repeats each one that may be repeated. */
export type Feed = { readonly way: 'serial' | 'twice' } | Overlap;

/** The other inputs up to the last of `inputs` come first, one at a time. Later ones do not come. */
export interface Overlap {
  /**
   * `backlog`: the service can neither fetch nor read its outbox until all of `inputs` are in.
   * `race`: the second input comes while a fault holds the first.
   */
  readonly way: 'backlog' | 'race';
  readonly inputs: readonly number[];
  /** A second copy is up when they come. In a race it gets the second request. */
  readonly copies: 1 | 2;
  /** An input takes several transactions, and another may see it between them. A right service then need not end as any order does. */
  readonly interleaves: boolean;
}

export type Fault = ChangeFault | StatementFault | ServerRestart | Poison;

export interface ChangeFault {
  /**
   * - `kill` comes after the change, before its reply. `kill-process` does the same to `process` alone.
   * - `outage` is an error at each of a dozen attempts.
   * - `hold` holds the change until the service has acknowledged its input, and then kills the service.
   * - `takeover` freezes the service at the change, until a second copy has taken its record.
   * - `delay` holds the change until the service has done all that it can meanwhile.
   * - `sigterm`, `join` and `leave` hold it while the service gets SIGTERM, or a second copy comes or goes.
   */
  readonly kind:
    | ('kill' | 'lost-request' | 'lost-reply' | 'error' | 'outage' | 'hold' | 'takeover')
    | ('delay' | 'sigterm' | 'join' | 'leave' | 'kill-process');
  readonly site: Site;
  /** How many equal changes the earlier inputs of a backlog make. */
  readonly earlier?: number;
  readonly process?: string;
}

export interface StatementFault {
  readonly kind: 'statement';
  readonly input: number;
  /** The first statement with this shape fails. Null stands for a login. */
  readonly shape: string | null;
  readonly trouble: 'deadlock' | 'timeout' | 'read-only' | 'dead-connection' | 'starting-up';
}

/** It comes just before the input. */
export interface ServerRestart {
  readonly kind: 'server-restart';
  readonly input: number;
  readonly server: 'postgres' | 'kafka';
  /** Only the streams of replication slots end, and their clients are not told. */
  readonly isSilent?: true;
}

/** `garbage` is a record before the input. With `refusal`, PostgreSQL never runs this write with this value of the input. */
export type Poison =
  | { readonly kind: 'garbage'; readonly input: number }
  | { readonly kind: 'refusal'; readonly input: number; readonly shape: string; readonly value: string };

/** In the order of the report. */
export const scheduleKinds = [
  ...(['kill', 'lost-request', 'lost-reply', 'error', 'twice', 'hold', 'outage', 'two-copies'] as const),
  ...(['backlog', 'race', 'statement', 'deploy', 'rebalance', 'restart', 'process', 'poison', 'recovery'] as const),
];

export interface Schedule {
  /** The argument of `--replay`: the number of a change and a letter, such as `3c`, or the kind and a number. */
  readonly id: string;
  readonly kind: (typeof scheduleKinds)[number];
  readonly feed: Feed;
  /** Each is armed when the one before it has fired. */
  readonly faults: readonly Fault[];
}

export const serial: Feed = { way: 'serial' };

export const overlaps = (feed: Feed): feed is Overlap => 'inputs' in feed;
export const isPoison = (fault: Fault | undefined): fault is Poison =>
  fault?.kind === 'garbage' || fault?.kind === 'refusal';
export const inputOf = (fault: Fault): number => ('site' in fault ? fault.site.input : fault.input);

type Trigger = KnownBug['after'][number];

const triggerByFault: Readonly<Record<Fault['kind'], Trigger>> = {
  ...({ kill: 'kill', 'kill-process': 'kill', hold: 'kill', sigterm: 'kill' } as const),
  ...({ 'lost-request': 'error', 'lost-reply': 'error', error: 'error', outage: 'error' } as const),
  ...({ statement: 'error', 'server-restart': 'error', garbage: 'poison', refusal: 'poison' } as const),
  ...({ delay: 'overlap', takeover: 'overlap', join: 'overlap', leave: 'overlap' } as const),
};

/** What sets a difference off in the schedule. */
export function triggerOf({ feed, faults: [fault] }: Schedule): Trigger {
  return fault ? triggerByFault[fault.kind] : feed.way === 'twice' ? 'repeat' : 'overlap';
}

/** The change that the first fault meets, if it meets one. */
export function siteOf({ faults: [first] }: Schedule): Site | null {
  return first && 'site' in first ? first.site : null;
}
