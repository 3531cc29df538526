import type { LocalText } from './text.ts';

/** The kinds of {@link Expected} whose message takes no arguments. */
export const PLAIN_EXPECTATIONS = [
  'text',
  'list',
  'mapping',
  'nothing',
  'boolean',
  'duration',
  'instant',
  'value-or-null',
  'template',
  'template-or-null',
  'payload',
  'setting',
  'setting-name',
  'name',
  'actor-name',
  'database-name',
  'invariant-name',
  'scenario-id',
  'topic-name',
  'partition-number',
  'offset',
  'any-offset',
  'offset-or-end',
  'number-or-none',
  'numbers-of-partitions',
  'records-of-partitions',
  'partitions-of-members',
  'partition-beside-offset',
  'reset-policy',
  'database-table',
  'violates',
  'local-text',
  'fault',
  'faults-by-operation',
  'one-kind-of-fault',
  'noticed-beside-lost',
  'retries-fail',
  'connection-kept',
  'step',
  'no-cycle',
  'smaller-expansion',
  'fewer-variants',
  'some-replacement',
  'actor-before-do',
  'range-beside-do',
  'later-step',
  'sql-statement',
  'database-table-column',
  'source-or-topic',
  'table-or-effect',
  'invariant-settings',
  'one-invariant-per-item',
  'name-of-second-invariant',
  'invariant-query',
  'event-or-topic',
  'offset-or-offsets',
  'one-broker-change',
  'postgres-state',
  'partition-with-offset',
  'occurrence-of-operation',
  'pending-in-source',
  'pending',
  'event-id-place',
  'group-not-in-source',
  'partitions-without-subscribe',
  'discovery-alone',
  'earlier-timestamp',
  'smaller-record',
  'only-lag-beside-replica',
  'lag-of-replica',
  'other-primary',
  'other-topic',
  'no-cascade',
  /** A lag above zero. */
  'some-lag',
  'lsn',
  'lsn-of-replica',
  'ratio',
  'topic-or-topics',
  'some-topic',
  'key-for-compaction',
  'some-replicas',
  'topic-with-replicas',
  'topic-without-replicas',
  'broker-or-none',
  'response-status',
  'offsets-of-partitions',
] as const;
export type PlainExpectation = (typeof PLAIN_EXPECTATIONS)[number];

/** The "expected ..." part of a diagnostic about a wrong value. The messages are in `src/simulator/messages`. */
export type Expected =
  | PlainExpectation
  | { readonly is: 'described'; readonly text: LocalText }
  | { readonly is: 'whole' | 'whole-or-duration'; readonly min: number; readonly max: number }
  | { readonly is: 'words'; readonly words: readonly string[] }
  | { readonly is: 'mapping-with'; readonly keys: readonly string[] }
  | { readonly is: 'either'; readonly of: readonly Expected[] }
  | { readonly is: 'one-or-more'; readonly of: Expected }
  | { readonly is: 'with-detail'; readonly kind: string }
  | { readonly is: 'one-for-occurrence'; readonly occurrence: number }
  | { readonly is: 'arrival'; readonly labels: readonly string[] }
  | { readonly is: 'topic-of-group'; readonly topics: readonly string[] }
  | { readonly is: 'by-topic'; readonly example: string }
  | { readonly is: 'answers'; readonly max: number }
  | { readonly is: 'more-than'; readonly count: number }
  | { readonly is: 'at-most-databases'; readonly count: number }
  | { readonly is: 'value-for-columns'; readonly columns: readonly string[] }
  | { readonly is: 'at-most-days'; readonly count: number }
  | { readonly is: 'at-most-partitions' | 'at-most-record-mebibytes'; readonly count: number }
  | { readonly is: 'at-most-steps' | 'at-most-records' | 'at-most-sent-records'; readonly count: number }
  | { readonly is: 'own-database'; readonly variant: string; readonly other: string; readonly otherProcess: string }
  | { readonly is: 'actor-action' | 'one-operation'; readonly actor: string }
  | { readonly is: 'process-action' | 'service'; readonly process: string };

/** The "found ..." part of that diagnostic; null if the message omits it. */
export type FoundValue = null | 'mapping' | 'list' | 'alias' | 'nothing' | 'other' | { readonly text: string };

/** The stored code for a value that must be one of several words. */
export const enumValueCode = 'knob-value';

/** The kinds of things that a scenario refers to by name. */
export const NAME_KINDS = [
  'topic',
  'database',
  'replica',
  'event',
  'group',
  'process',
  'process-or-actor',
  'program',
  'variant',
  'schema',
  'table',
  'session',
  'invariant',
  'listed-invariant',
  'label',
  'definition',
  'step',
  'partition',
  'partition-of-topic',
  'assigned-partition',
  'member',
  'operation',
  'fault',
  'outcome',
  enumValueCode,
  'end-of-run',
  'column',
  'broker-change',
  'postgres-state',
  'broker-error',
  'client-view',
  'server-view',
  'setting',
  'slot',
  'lesson',
  'chapter',
  'challenge',
  'topic-of-group',
  'broker',
  'transactional-id',
] as const;
export type NameKind = (typeof NAME_KINDS)[number];

/** An expectation with its own text, which follows the word "expected". */
export function expectedText(text: LocalText): Expected {
  return { is: 'described', text };
}
