import type { ProgramVariant } from '../../programs/program.ts';

/** The description of each variant in snapshots, by program. Other output uses the summaries in `src/simulator/programs`. */
export const storedSummaries: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  history: {
    inbox: 'marker and history row in one transaction, the offset after it',
    'split-inbox-first': 'commits the marker first, then the history row in a second transaction',
    'split-history-first': 'commits the history row first, then the marker; the foreign key refuses it',
    'no-inbox': 'knows no inbox; every delivery makes a row',
    'check-then-insert': 'looks for the marker with a SELECT, then inserts it',
    'offset-first': 'commits the offset before the database has the event',
    'highest-offset': 'commits past the highest resolved record, over an unknown one',
    'unknown-advances': 'takes unknown for done and moves the offset on',
    'no-rows-is-error': 'takes "no row" from tryInbox for an error',
    'save-after-false': 'saves the history row although the marker was there',
    'rollback-after-commit': 'rolls back on every way out, after a successful commit too',
    'no-rollback': 'never rolls back; a transaction stays open behind every duplicate',
    'wrapped-error': 'wraps the error of the repository in another one',
    'park-unreadable': 'like inbox, and parks a record that it cannot read in the dead-letter topic',
  },
  relay: {
    'after-ack': 'takes rows whose published_at is NULL, marks each one after the ack',
    'before-send': 'marks a row before it sends the record',
    'on-enqueue': 'marks a row as soon as the producer has taken the record, without waiting for the ack',
    'fresh-id': 'mints a new event_id with each publish',
    'id-cursor': 'takes rows above the highest number that it has published',
    'timestamp-cursor': 'takes rows later than the latest that it has published',
    xmin: 'takes rows of transactions older than every open one',
    claim: 'locks the rows of a poll until they are published and marked; others skip them',
    cdc: 'streams committed rows from a replication slot and confirms its position after the ack',
  },
  'order-service': {
    outbox: 'writes the order and an outbox row in one transaction; a relay publishes the row',
    'dual-db-first': 'commits the order, then sends its event to the broker',
    'dual-broker-first': 'sends the event to the broker, then commits the order',
  },
  billing: {
    'charge-once': 'charges once for each event_id that it has not processed',
    'charge-every-time': 'charges for every record',
  },
  inventory: {
    'processed-events': 'event and reservation in one transaction, ON CONFLICT DO NOTHING',
    'select-then-insert': 'looks with SELECT, then inserts, in one transaction; the primary key decides',
    'select-then-insert-no-key': 'the same, and nothing keeps an event from being inserted twice',
    'reserve-then-mark': 'commits the reservation before it writes down that the event was processed',
    'mark-then-reserve': 'commits that the event was processed before it reserves anything',
    'reserve-every-time': 'remembers no event',
  },
  handler: { 'own-handler': 'runs its code for each record' },
  endpoint: { 'own-endpoint': 'runs its code for each request' },
  poller: { 'own-poller': 'runs its code again and again' },
};

/** Also handles a combination of variants, such as `a+b`. */
export function storedSummary(program: string, { name }: Pick<ProgramVariant, 'name'>): string {
  const summaries = storedSummaries[program] ?? {};
  return name
    .split('+')
    .map((part) => summaries[part] ?? part)
    .join('; ');
}
