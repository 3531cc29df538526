// Services that use Kafka's transactions, written as actors' steps.

export const copySteps = {
  init: 'C: init-transactions',
  fetch: '{ C: { fetch: 1 }, as: r }',
  begin: 'C: begin-transaction',
  send: 'C: { produce: { topic: out, key: k, value: { event_id: "out-${r.event}", n: "${r.value.n}" } } }',
  sendOffsets: 'C: { send-offsets: "${r.next}" }',
  commit: 'C: commit-transaction',
  commitOffset: 'C: { commit-offset: "${r.next}" }',
  save: 'C: INSERT INTO charges VALUES (${r.event})',
} as const;

const { init, fetch, begin, send, sendOffsets, commit } = copySteps;
export const rightCopier = [init, fetch, begin, send, sendOffsets, commit];

export const produce = (number: number) => `publisher: { produce: e${number} }`;

/** `P` sends an event in a transaction, and ends it or not. */
export const inTransaction = (number: number, end?: 'commit' | 'abort') => [
  'P: begin-transaction',
  `P: { produce: e${number} }`,
  ...(end ? [`P: ${end}-transaction`] : []),
];

export const copiedOnce = '{ once-per-fact: { output: out, fact: n, topic: in } }';

interface Options {
  /** More keys of the topic `in`. */
  readonly topic?: string;
  readonly group?: string;
  readonly isolation?: 'read_committed' | 'read_uncommitted';
  /** The keys of `C` and `D` that give them a database. */
  readonly database?: string;
  readonly roles?: string;
  readonly processes?: string;
}

/** The consumers `C` and `D` share a transactional id, and `P` has its own. All events have one key. */
export function kafkaWorld(invariants: string, steps: readonly string[], options: Options = {}): string {
  const { topic = '', group = 'topic: in', isolation = 'read_committed', database = 'database: db' } = options;
  const consumer = `{ group: g, consumer: { isolation.level: ${isolation} }, producer: { transactional.id: copier }, ${database} }`;
  const ticket = 'ticket_id: k, from_status: a, to_status: b, changed_at: "2026-10-03T08:00:00Z"';
  const event = (n: number) => `  e${n}: { topic: in, key: k, value: { event_id: e${n}, n: ${n}, ${ticket} } }`;
  const actors = ['C', 'D'].filter((name) => steps.some((step) => step.includes(`${name}: `)));
  return `id: kafka
databases:
  history: { schema: history }
  db:
    schema: |
      CREATE TABLE charges (event_id text);
      CREATE TABLE outbox (event_id text, sent int);
      CREATE TABLE latest (k text PRIMARY KEY, n int);
    roles: { ${options.roles ?? 'effect: charges'} }
topics: { in: { partitions: 1, ${topic} }, out: { partitions: 1 }, retry: { partitions: 1 } }
events:
${[1, 2, 3].map(event).join('\n')}
groups: { g: { ${group}, reset: earliest } }
${options.processes ? `processes: { ${options.processes} }` : ''}
actors:
${actors.map((name) => `  ${name}: ${consumer}`).join('\n')}
  P: { database: db, producer: { transactional.id: writer } }
invariants: [${invariants}]
steps:
${steps.map((step) => `  - ${step}`).join('\n')}`;
}
