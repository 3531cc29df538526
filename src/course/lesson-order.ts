import type { LocalText } from '../model/text.js';

/** A group of related lessons. */
export interface Theme {
  readonly id: string;
  readonly title: LocalText;
  /** Lesson ids in reading order. */
  readonly scenarios: readonly string[];
}

/** All lessons in reading order: the inbox, then the outbox, then reading your own writes. */
export const course: readonly Theme[] = [
  {
    id: 'twice',
    title: { en: 'The same event twice', ru: 'Событие приходит дважды' },
    scenarios: [
      'duplicate-900',
      'two-events-901',
      'crash-before-offset-commit',
      'same-key-different-events',
      'offset-is-not-processing',
      'ticket-db-cannot-tell',
    ],
  },
  {
    id: 'one-transaction',
    title: { en: 'Marker and data in one transaction', ru: 'Маркер и данные в одной транзакции' },
    scenarios: [
      'split-transaction-bug',
      'history-first-refused',
      'claim-before-work',
      'storage-unavailable',
      'no-shared-transaction',
    ],
  },
  {
    id: 'unknown',
    title: { en: 'When the outcome is unknown', ru: 'Результат неизвестен' },
    scenarios: [
      'commit-lost-in-network',
      'commit-never-arrived',
      'commit-without-answer',
      'unknown-holds-checkpoint',
      'highest-offset-wins',
    ],
  },
  {
    id: 'replay',
    title: { en: 'Redelivery and its limits', ru: 'Когда возможна повторная доставка' },
    scenarios: [
      'offset-before-commit',
      'manual-seek-recovers',
      'new-group-replays',
      'crash-before-first-commit',
      'retention-before-restart',
      'group-position-gone',
      'inbox-forgets-first',
    ],
  },
  {
    id: 'concurrency',
    title: { en: 'Concurrent consumers', ru: 'Гонки между консьюмерами' },
    scenarios: ['select-then-insert-race', 'concurrent-duplicate', 'batch-deadlock', 'inbox-without-consumer'],
  },
  {
    id: 'dual-write',
    title: { en: 'Dual writes and the outbox', ru: 'Двойная запись и outbox' },
    scenarios: ['dual-write-four-outcomes', 'retry-is-not-the-cure', 'transactional-outbox'],
  },
  {
    id: 'relay',
    title: { en: 'From the outbox to Kafka', ru: 'Из outbox в Kafka' },
    scenarios: [
      'relay-crash-after-ack',
      'republish-not-acked',
      'fresh-id-per-publish',
      'relay-marks-first',
      'published-on-paper',
      'sequence-gap',
      'relay-meets-a-gap',
      'two-relays-skip-locked',
      'cdc-relay',
    ],
  },
  {
    id: 'idempotent-consumer',
    title: { en: 'Idempotent consumers', ru: 'Идемпотентные консьюмеры' },
    scenarios: ['processed-events', 'reserved-twice'],
  },
  {
    id: 'reads',
    title: { en: 'Reading your own writes', ru: 'Как увидеть свои изменения' },
    scenarios: ['stale-dashboard', 'read-from-write-side', 'optimistic-ui', 'sticky-replica'],
  },
];

/** Pairs of lessons that differ in one detail and therefore end differently. */
export const twins: readonly (readonly string[])[] = [
  ['commit-lost-in-network', 'commit-never-arrived'],
  ['crash-before-offset-commit', 'offset-before-commit'],
  ['split-transaction-bug', 'history-first-refused'],
  ['select-then-insert-race', 'concurrent-duplicate'],
  ['relay-crash-after-ack', 'relay-marks-first'],
  ['processed-events', 'reserved-twice'],
  ['stale-dashboard', 'read-from-write-side'],
];

export interface Chapter<Entry> {
  readonly theme: Theme;
  readonly entries: readonly Entry[];
}

const others: Theme = { id: 'others', title: { en: 'Other scenarios', ru: 'Другие сценарии' }, scenarios: [] };

/** Groups `entries` by theme, in course order. Entries without a theme come last. */
export function chaptersOf<Entry extends { readonly id: string }>(entries: readonly Entry[]): Chapter<Entry>[] {
  const byId = new Map(entries.map((entry) => [entry.id, entry]));
  const chapters = course.map((theme) => ({ theme, entries: theme.scenarios.flatMap((id) => byId.get(id) ?? []) }));
  const listed = new Set(course.flatMap(({ scenarios }) => scenarios));
  const unlisted = entries.filter(({ id }) => !listed.has(id));
  return [...chapters, { theme: others, entries: unlisted }].filter((chapter) => chapter.entries.length > 0);
}
