const writer = 'actors:\n  W1: {database: history}\n';
const consumer = 'actors:\n  C1: {group: history}\n';
const member = 'actors:\n  C1: {group: history, subscribe: true}\n';
const event = 'events:\n  e1: {topic: tickets, value: {event_id: e1}}\n';
const replica = 'databases:\n  history: {schema: history}\n  copy: {replica-of: history, lag: manual}\n';
const relay =
  'databases:\n  shop: {schema: tickets}\nprocesses:\n  relay: {program: relay, database: shop, topic: tickets, strategy: cdc}\n';
const insert = "W1: INSERT INTO inbox VALUES ('e1')";
const enqueue = 'publisher: {enqueue: e1}\nas: queued';

function steps(...items: string[]): string {
  return ['steps:', ...items.map((item) => `  - ${item.replaceAll('\n', '\n    ')}`)].join('\n');
}

const crashExample = steps('crash: history', 'restart: history', 'run: history');
const deployExample = steps('start: history', 'run: history', 'stop: history');
const freezeExample = steps('freeze: history', 'advance: 1m', 'thaw: history');
const transaction = (...items: string[]) =>
  `${event}actors:\n  C1: {group: history, producer: {transactional.id: copier}}\n${steps('C1: init-transactions', 'C1: begin-transaction', 'C1: {produce: e1}', ...items)}`;
const commitExample = transaction('C1: {send-offsets: {partition: 0, offset: 1}}', 'C1: commit-transaction');
const pauseExample = consumer + steps('C1: {pause: {partition: 0}}', 'C1: fetch', 'C1: resume');
const loopExample =
  writer +
  steps(
    'W1: SELECT event_id FROM inbox\nas: found',
    `W1: DELETE FROM inbox WHERE event_id = \${each.event_id}\neach: found`,
  );
const writeAndReadExample =
  writer + steps(`${insert}\nwrites: e1`, 'W1: SELECT event_id FROM inbox\nreads: {item: e1, key: event_id}');

/** An example for each step type and modifier, as a few top-level scenario keys. A test checks every example. */
export const stepExamples: Readonly<Record<string, string>> = {
  run: steps('run: history', 'run: {process: history, until: idle}', 'run: {until: idle}'),
  start: deployExample,
  stop: deployExample,
  crash: crashExample,
  restart: crashExample,
  freeze: freezeExample,
  thaw: freezeExample,
  'kill-session': writer + steps('W1: BEGIN', 'kill-session: W1'),
  'recreate-slot': relay + steps('recreate-slot: relay'),
  advance: steps('advance: 5m'),
  replay: replica + steps('replay: copy'),
  rebalance: member + steps('C1: join', 'advance: 3s', 'rebalance: history'),
  'reset-offsets': steps('stop: history', 'reset-offsets: {group: history, to: earliest}', 'start: history'),
  'add-partitions': steps('add-partitions: {topic: tickets, partitions: 3}'),
  'delete-records': steps('delete-records: {topic: tickets, partition: 0, before: end}'),
  broker: steps('broker: down', 'broker: up', 'broker: {fail-over: tickets}'),
  postgres: steps('postgres: down', 'postgres: up'),
  check: steps('check: {tables: {history.inbox: []}}'),
  say: steps('say: The inbox is still empty.'),
  sql: writer + steps(insert),
  produce: event + steps('publisher: {produce: e1}'),
  enqueue: event + steps(enqueue, 'publisher: {ack: queued}'),
  ack: event + steps(enqueue, 'publisher: {ack: queued}'),
  nack: event + steps(enqueue, 'publisher: {nack: queued}\nexpect: {error: REQUEST_TIMED_OUT}'),
  fetch: consumer + steps('C1: fetch', 'C1: {fetch: {max: 3, partition: 0}}'),
  'commit-offset': consumer + steps('C1: {commit-offset: {partition: 0, offset: 1}}'),
  seek: consumer + steps('C1: {seek: {partition: 0, offset: 0}}'),
  join: member + steps('C1: join', 'advance: 3s'),
  leave: member + steps('C1: join', 'advance: 3s', 'C1: leave'),
  effect: consumer + steps('C1: {effect: {name: mail, event: e1}}'),
  'init-transactions': commitExample,
  'begin-transaction': commitExample,
  'send-offsets': commitExample,
  'commit-transaction': commitExample,
  'abort-transaction': transaction('C1: abort-transaction'),
  pause: pauseExample,
  resume: pauseExample,
  do: `${writer}define:\n  store: INSERT INTO inbox VALUES ('e1')\n${steps('W1: {do: store}')}`,
  as: loopExample,
  each: loopExample,
  unless: writer + steps('W1: SELECT 1 FROM inbox\nas: found', `${insert}\nunless: found`),
  params: writer + steps('W1: INSERT INTO inbox VALUES ($1)\nparams: [e1]'),
  fault: steps('run: history\nfault: {commit: lost-reply}'),
  'first-partition': steps('run: history\nfirst-partition: 0'),
  expect: writer + steps(`${insert}\nexpect: {count: 1}`),
  concludes: consumer + steps('C1: fetch', 'C1: {effect: mail}\nconcludes: applied'),
  writes: writeAndReadExample,
  reads: writeAndReadExample,
  label: steps('run: history\nfault: {commit: {delay: here}}', 'advance: 5s\nlabel: here'),
  times: steps('run: history\ntimes: 3'),
  ask: steps('run: history\nask: Will the offset move?'),
};
