import type { RowChange } from '../../common/model/sql.ts';
import type { BrokerEvent } from '../../servers/kafka/broker/broker-event.ts';
import type { Reply } from '../harness/reply.ts';
import type { OddContent, ServerRestart, SideEffect } from './schedule.ts';
import type { Call } from './state.ts';

/** The service received the records from `start` up to and including `offset`. */
export interface FetchedRange {
  readonly topic: string;
  readonly partition: number;
  readonly start: number;
  readonly offset: number;
}

/** An event during a schedule. `at` is the time since the first input, in milliseconds. */
export type TimelineEvent = { readonly at: number } & (
  | {
      readonly kind: 'input';
      readonly index: number;
      readonly isRepeat: boolean;
      readonly toSecond?: true;
      /** Numbers a copy of the input with fresh ids. */
      readonly copy?: number;
    }
  /** A fetch failed. `code` is null for a closed connection. */
  | { readonly kind: 'fetch-fault'; readonly topic: string; readonly code: string | null }
  /** We deleted records that the service had yet to read. */
  | { readonly kind: 'retention'; readonly topic: string }
  /** We produced a record that is malformed, or has this content. */
  | { readonly kind: 'garbage'; readonly topic: string; readonly content?: OddContent }
  /** We started to hold inputs back (`grows`), or released them (`is-free`). With `topic`, only one partition of it lags. */
  | { readonly kind: 'backlog'; readonly what: 'grows' | 'is-free'; readonly topic?: string }
  | ({ readonly kind: 'response'; readonly index: number } & Reply)
  | { readonly kind: 'broker'; readonly event: BrokerEvent }
  | ({ readonly kind: 'fetched' } & FetchedRange)
  /** With `backgroundCount`, the event stands for that many background commits, such as heartbeats. */
  | { readonly kind: 'commit'; readonly rows: readonly RowChange[]; readonly backgroundCount?: number }
  | { readonly kind: 'call'; readonly call: Call }
  /**
   * The relay received a transaction from the replication slot with this source (`decoded`), or confirmed a position
   * (`confirm`).
   */
  | { readonly kind: 'decoded'; readonly source: string }
  | { readonly kind: 'confirm'; readonly source: string }
  /** A fault hit a side effect. If the side effect was applied, its event directly precedes this one. */
  | {
      readonly kind: 'fault';
      readonly change: SideEffect;
      readonly fault: 'lost-request' | 'lost-reply' | 'held' | 'released';
      /** Set if one statement of the commit is held, before PostgreSQL receives it. */
      readonly shape?: string;
    }
  /**
   * The reply to a call is `withheld`. Then the client has `timed-out`, or the call is `answered` after all. A client may
   * also time out while its call is `held`, and the release still executes that call.
   */
  | { readonly kind: 'fault'; readonly change: SideEffect; readonly fault: 'withheld' | 'timed-out' | 'answered' }
  | { readonly kind: 'fault'; readonly change: SideEffect; readonly fault: 'error'; readonly code: string }
  /** `shape` is the normalized statement, or null for a login. `code` is null for a dropped connection. */
  | { readonly kind: 'statement-fault'; readonly shape: string | null; readonly code: string | null }
  | { readonly kind: 'server'; readonly server: ServerRestart['server']; readonly what: 'away' | 'back' | 'silent' }
  /**
   * `stopped` is the SIGTERM of the restart that verify tries before reporting a difference. `terminated` is the
   * SIGTERM of a simulated deployment.
   */
  | {
      readonly kind: 'service';
      readonly what:
        | ('killed' | 'stopped' | 'terminated' | 'restarted')
        | ('frozen' | 'thawed' | 'second-copy' | 'second-leaves');
      /** Set if the event affects only this process. */
      readonly process?: string;
    }
  /** We moved these `table.column` timestamps back in the rows of abandoned work, or to imitate a long downtime. */
  | { readonly kind: 'aged'; readonly columns: readonly string[]; readonly isDowntime?: true }
  /** The process exited on its own and will be restarted. */
  | { readonly kind: 'exited'; readonly process: string; readonly status: string }
);

type WithoutTimestamp<Event> = Event extends unknown ? Omit<Event, 'at'> : never;
export type UntimedEvent = WithoutTimestamp<TimelineEvent>;

export const isTimeout = (event: UntimedEvent): boolean => event.kind === 'fault' && event.fault === 'timed-out';

/** Whether the event is the injection of a fault, or the release of a held request. */
export function isFaultEvent(event: UntimedEvent): boolean {
  if (event.kind === 'service') return event.what === 'killed';
  return ['fault', 'statement-fault', 'fetch-fault', 'retention', 'server', 'garbage'].includes(event.kind);
}
