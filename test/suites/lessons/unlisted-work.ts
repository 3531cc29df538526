const kafkaTransactions = 'inline code has no Kafka transactions';
const batchTransaction = 'one transaction covers a batch of records, and inline code runs for one record';
const sendWithoutAck = 'the record is only queued, and `send` waits for the ack';

/**
 * The work in the advanced lessons that inline code cannot express. `work` has the participants, each followed by its
 * branches, unless it is unlisted in all in which it works.
 */
export const unlistedWork: Readonly<Record<string, { readonly work: readonly string[]; readonly reason: string }>> = {
  'ticket-db-cannot-tell': {
    work: ['consumer in published-at-is-set, published-at-is-null, state-is-reached, state-has-moved-on', 'relay'],
    reason: 'the consumer tests a column, and `if` tests only for a row; the relay sends without polling first',
  },
  'claim-before-work': {
    work: ['billing in pending-then-done'],
    reason: 'the second delivery runs other statements than the first, and tests a column',
  },
  'commit-without-answer': {
    work: ['billing in not-applied'],
    reason: 'the second delivery does not read its transaction id, as the first does',
  },
  'highest-offset-wins': { work: ['history'], reason: 'three workers share one consumer, which computes the offset' },
  'group-position-gone': { work: ['operator'], reason: 'an offset is set by hand' },
  'inbox-forgets-first': {
    work: ['billing in dead-letter, remembers-longest', 'operator in offset-reset, remembers-longest'],
    reason: 'the first delivery fails outside the code, and the operator changes a setting by hand',
  },
  'dead-letter-topic': { work: ['billing in offset-first'], reason: sendWithoutAck },
  'retry-topic': {
    work: ['delivery in with-version'],
    reason: 'the first attempt is shared by all branches, so it has no version check',
  },
  'batch-deadlock': { work: ['stock-1', 'stock-2'], reason: batchTransaction },
  'fresh-id-per-publish': { work: ['relay'], reason: "`send` cannot replace the row's event id" },
  'relay-marks-first': { work: ['relay in refused'], reason: 'the loop continues after a failed send' },
  'published-on-paper': { work: ['relay in broker-is-down, broker-refuses, relay-crashes'], reason: sendWithoutAck },
  'sequence-gap': {
    work: ['poller-1 in second-reader', 'poller-2'],
    reason: 'the cursor is taken from the last row of a batch before any row is sent',
  },
  'two-relays-skip-locked': { work: ['board'], reason: batchTransaction },
  'cdc-relay': { work: ['relay'], reason: 'inline code cannot read a replication slot' },
  'consume-transform-produce': { work: ['billing', 'mailer', 'old-mailer'], reason: kafkaTransactions },
  'exactly-once-and-a-database': { work: ['billing'], reason: kafkaTransactions },
  'fenced-producer': { work: ['new', 'old'], reason: kafkaTransactions },
  'lag-on-a-quiet-topic': {
    work: ['billing in the-position', 'shop'],
    reason: `${kafkaTransactions}, and \`commit offset\` cannot commit the consumer's position`,
  },
  'second-consumer-joins': { work: ['billing-1'], reason: 'a record waits in memory while the consumer fetches again' },
};

/** The advanced lessons in which no participant has a listing. */
export const lessonsWithoutCode = [
  'highest-offset-wins',
  'batch-deadlock',
  'consume-transform-produce',
  'exactly-once-and-a-database',
  'fenced-producer',
];
