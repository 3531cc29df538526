import type { DiagnosticCode } from '../../model/diagnostic.js';
import type { Outcome } from '../../model/names.js';

/** Kafka and PostgreSQL terms that the lessons use without defining them. */
const BASIC_WORDS = [
  'broker',
  'topic',
  'partition',
  'record key',
  'payload',
  'producer',
  'consumer',
  'ack',
  'seek',
  'retry',
  'crash',
  'transaction',
  'commit',
  'rollback',
  'unique constraint',
  'foreign key',
  'race condition',
  'source of truth',
  'polling',
  'wal',
  'debezium',
] as const;
export type BasicWord = (typeof BASIC_WORDS)[number];

/** Names from the Go and SQL code that students read with the lessons. They are the same in both languages. */
export const IDENTIFIERS = [
  'ProcessHistoryOnce',
  'TryInbox',
  'SaveHistory',
  'ErrNoRows',
  'ON CONFLICT',
  'event_id',
  'ticket_id',
  'aggregate_id',
  'published_at',
  'history_events',
  'processed_events',
] as const;
export type Identifier = (typeof IDENTIFIERS)[number];

/** The messaging and simulator terms that `explain` knows, by their English names. */
export const WORDS = [
  'event',
  'record',
  'committed offset',
  'position',
  'checkpoint',
  'lag',
  'redelivery',
  'process',
  'actor',
  'program',
  'operation',
  'fault',
  'outcome',
  'invariant',
  'verdict',
  'variant',
  'schedule',
  'trace',
  'inbox',
  'outbox',
  'relay',
  'consumer group',
  'rebalance',
  'replica',
  'auto.offset.reset',
  'drain',
  'offset',
  'retention',
  'at-least-once',
  'at-most-once',
  'exactly-once',
  'duplicate',
  'dedup key',
  'marker',
  'idempotent consumer',
  'lost event',
  'phantom event',
  'dual write',
  'transactional outbox',
  'cdc',
  'replication slot',
  'projection',
  'eventual consistency',
  'optimistic ui',
  'sticky session',
  'zombie',
  'deadlock',
  ...BASIC_WORDS,
] as const;
export type Word = (typeof WORDS)[number];

/** What a diagnostic means, and why it matters. */
export interface Meaning {
  readonly means: string;
  readonly why: string;
}

/** The kinds of terms, in the order of the list. */
export const TERM_KINDS = [
  'word',
  'identifier',
  'outcome',
  'program',
  'knob',
  'fault',
  'invariant',
  'diagnostic',
  'warning',
  'refusal',
] as const;
export type TermKind = (typeof TERM_KINDS)[number];

/** Everything that `explain` says, in one language. */
export interface ExplainWording {
  /** `one` follows the name of a term; `many` is a heading in the list. */
  readonly kinds: Readonly<Record<TermKind, { readonly one: string; readonly many: string }>>;
  readonly wrong: string;
  readonly right: string;
  readonly example: string;
  /** Below an example that is a part of a scenario. */
  readonly restLeftOut: string;
  /** Points to the scenario that demonstrates the term. */
  readonly shownBy: (scenario: string) => string;
  /** Why a statement is refused, as sentences. */
  readonly refused: (why: string, instead: string) => string;
  readonly heading: string;
  readonly unknown: (term: string, nearest: readonly string[]) => string;
  readonly diagnostics: Readonly<Record<DiagnosticCode, Meaning>>;
  readonly outcomes: Readonly<Record<Outcome, string>>;
  readonly identifiers: Readonly<Record<Identifier, string>>;
  readonly words: Readonly<Record<Word, { readonly name: string; readonly text: string }>>;
}
