import type { SentStatement } from '../../servers/wire/postgres-proxy/proxy-event.ts';
import type { Item, Sink } from '../compare/difference.ts';

/** An error that a server or a stub returned to the service by itself, rather than because of an injected fault. */
export type Failure =
  | { readonly kind: 'statement'; readonly code: string; readonly message: string }
  /** `request` is the method and the path. */
  | { readonly kind: 'call'; readonly stub: string; readonly request: string; readonly status: number }
  | { readonly kind: 'produce'; readonly topic: string; readonly error: string };

export interface RecordedFailure {
  readonly failure: Failure;
  /** What the service sent: a statement, or the path and the body of a call. It is empty for a produce request. */
  readonly sent: SentStatement;
  /** The time on the `Clock`. */
  readonly at: number;
}

/** Returns a key that is equal for the same error about different data. */
export function errorKey(failure: Failure): string {
  switch (failure.kind) {
    case 'statement':
      return failure.code;
    case 'call':
      return `${failure.stub} ${failure.status}`;
    case 'produce':
      return `${failure.topic} ${failure.error}`;
  }
}

/** Work that an input left unfinished in the baseline: a row, or a record whose offset is uncommitted. */
export type WaitingWork =
  | { readonly kind: 'row'; readonly table: string; readonly item: Item }
  | { readonly kind: 'record'; readonly group: string; readonly topic: string };

/** An input that the service dead-letters even without faults. `failure` is the error that it got, if one was visible. */
export interface DeadLetteredInput {
  readonly input: number;
  readonly sink: Sink;
  readonly failure: Failure | null;
}
