/** A valid scenario with a participant of each kind. */
export const validScenario = `id: shop
title: Paid twice
databases:
  shop:
    schema: CREATE TABLE payments (event_id text)
    roles: { effect: payments }
topics:
  orders: { partitions: 1 }
  audit: { partitions: 2, replicas: 3 }
events:
  paid: { topic: orders, value: { event_id: paid } }
groups:
  billers: { topic: orders, reset: earliest }
  auditors: { topic: audit }
processes:
  billing:
    program: handler
    database: shop
    group: billers
    subscribe: true
    code: |
      INSERT INTO payments VALUES (:event_id)
      send to audit
      commit offset
  api: { program: endpoint, database: shop, code: "INSERT INTO payments VALUES (:event_id)" }
actors:
  C1: { group: auditors }
invariants: [one-row-per-event]
steps:
  - publisher: { produce: paid }
  - run: billing
end:
  violates: []
`;

type Mistake = readonly [from: string, to: string];

const step = (text: string): Mistake => ['  - run: billing', `  - ${text}`];
const beside = (text: string): Mistake => step(`run: billing\n    ${text}`);
const end = (text: string): Mistake => ['violates: []', text];
const inProcess = (text: string): Mistake => ['subscribe: true', text];
const inCode = (text: string): Mistake => ['send to audit', text.replaceAll('\n', '\n      ')];

/** Each replaces one text in the valid scenario, and is one mistake. */
export const authorMistakes: readonly Mistake[] = [
  ...[
    '{ line: 1, kind: timeout }',
    '{ line: 1, kind: error }',
    '{ line: 1, kind: { error: timeout } }',
    '{ line: 1, error: timeout }',
    '{ line: 1, kind: deadlock }',
    '{ line: 1, error: unique_violation }',
    '{ line: 1, error: serialization_failure, occurrence: 2 }',
    '{ line: 1, kind: error, code: 40001 }',
    '{ line: 1, kind: error, error: "40001" }',
    '{ line: 1, type: crash-before }',
    '{ line: 1, crash: after }',
    '{ line: 1, kind: crash }',
    '{ line: 1, kind: delay }',
    '{ line: 1, kind: slow, duration: 30s }',
    '{ line: 1, kind: bang }',
    '{ line: 2, kind: timeout }',
    '{ line: 2, kind: drop }',
    '{ line: 2, kind: lost-ack }',
    '{ line: 2, kind: error }',
    '{ line: 2, error: NotEnoughReplicasException }',
    '{ line: 3, kind: lost-replay }',
    '{ line: 3, error: REQUEST_TIMED_OUT }',
    '{ line: 9, kind: crash-before }',
    '{ crash-before: 3 }',
    '{ crash-before: commit-offset }',
    '{ send: lost-reply }',
    '{ commit-offset: timeout }',
    '{ kind: crash-after }',
    '[{ line: 1, kind: deadlock }, { line: 2, kind: lost-reply }]',
    'crash-before',
    'lost-reply',
    'crash',
    'deadlock',
    '\n      line: 1\n      kind: timeout',
  ].map((fault) => beside(`fault: ${fault}`.replace(' \n', '\n'))),
  step('publisher: { produce: paid }\n    fault: timeout'),
  step('publisher: { produce: paid }\n    fault: { kind: error }'),
  step('run: api\n    request: { event_id: e }\n    fault: crash-after'),
  step('fault: { line: 1, kind: crash-before }'),

  ...[
    '2',
    'line 2',
    '{ before: 2 }',
    '{ after: 1 }',
    '{ idle: true }',
    'send',
    'commit offset',
    'done',
    '{ lines: 2 }',
  ].map((until) => beside(`until: ${until}`)),
  ...['repeat: 3', 'partition: 0', 'line: 2', 'comment: Paid.', 'say: SIGTERM: it exits', 'expcet: {}'].map(beside),

  ...[
    'kill: billing',
    'SIGKILL: billing',
    'shutdown: billing',
    'sigterm: billing',
    'stop: broker-2',
    'crash: postgres',
    'stop-broker: 1',
    'pause: billing',
    'billing: leave',
    'billing: close',
    'billing: join',
    'billing: poll',
    'billing: crash',
    'deploy: billing',
    'scale: { billing: 2 }',
    'sleep: 5s',
    'wait: 5 minutes',
    'advance: 30',
    'loop: 3',
    'drain: billing',
    'rewind: billers',
    'reset: { group: billers, to: earliest }',
    'run billing',
    'run: biling',
    'run: [billing]',
    'restart: billers',
    'rebalance: billing',
    'expect: { lag: { billers: { orders: { 0: 1 } } } }',
    'api: { request: { event_id: e } }',
    'request: { event_id: e }',
    'produce: paid',
    'publish: { topic: orders, value: { event_id: e } }',
    'fetch: C1',
    'crash: broker',
    'stop: postgres',
    'start: kafka',
    'C1: poll',
    'C1: poll()',
    'C1: kill',
    'C1: commit offset',
    'C1: commit',
    'C1: { commit: 1 }',
    'C1: { poll: 10 }',
    'C1: { seek: 0 }',
    'publisher: { send: paid }',
    'publisher: produce paid',
    'publisher: { produce: paid, count: 3 }',
    'publisher:\n      produce: paid\n      key: anna',
    'publisher: { produce: paid, async: true }',
    'publisher: { produce: { event: paid, async: true } }',
    'publisher: { produce: { topic: orders, payload: { event_id: e } } }',
    'publisher: { produce: { event: paid, headers: { trace: t1 } } }',
    'broker: { crash: leader }',
    'broker: { kill: 2 }',
    'broker: { fail-over: audit }',
    'broker: crash',
    'postgres: stop',
  ].map(step),

  ...[
    'log: { orders: [] }',
    'log: { audit: [paid] }',
    'log:\n    orders:\n      - paid',
    'log: { orders: { 0: [{ event_id: paid, amount: 1 }] } }',
    'topics: { orders: [{ order_id: o1 }] }',
    'lag: { billers: 2 }',
    'lag: { billers: { 0: 2 } }',
    'lag: { billers: { orders: 2 } }',
    'lag: { orders: 2 }',
    'lag: { billing: 0 }',
    'lag: 0',
    'offsets: { billers: 1, auditors: 0 }',
    'committed: { billers: 1 }',
    'assignment: { billers: [0] }',
    'assignment: { billing: [0] }',
    'assignment: { billers: { billing: 0 } }',
    'high-watermark: { orders: 1 }',
    'tables: { payments: [[paid]] }',
    'tables: { shop: { payments: [[paid]] } }',
    'tables: { shop.payments: 2 }',
    'tables: { shop.payments: [paid] }',
    'violates: one-row-per-event',
    'violates: [no-lost-event]',
    'violations: []',
  ].map(end),

  ...[
    'config: { enable.auto.commit: true }',
    'config: { acks: 1 }',
    'config: { acks: 1, max.poll.records: 3 }',
    'max.poll.records: 3',
    'max.poll.records: 3\n    enable.auto.commit: true',
    'acks: 1',
    'consumer: { acks: 1 }',
    'consumer: { max-poll-records: 3 }',
    'consumer: { auto.offset.reset: earliest }',
    'producer: { min.insync.replicas: 2 }',
    'replicas: 1',
    'topics: [orders]',
    'partition: 0',
    'subscribe: orders',
  ].map(inProcess),
  ['group: billers', 'group.id: billers'],
  ['program: handler', 'program: consumer'],
  ['program: handler', 'type: handler'],
  ['    program: handler\n', ''],
  ['replicas: 3', 'replication-factor: 3'],
  ['replicas: 3', 'retention.ms: 1h'],
  ['partitions: 1', 'size: 1'],
  ['{ partitions: 1 }', '{}'],
  ['{ partitions: 1 }', ''],
  ['{ partitions: 1 }', '3'],
  ['reset: earliest', 'auto.offset.reset: earliest'],
  ['reset: earliest', 'session.timeout.ms: 10s'],
  ['reset: earliest', 'dlq: audit'],
  ['reset: earliest', 'members: [billing]'],
  ['reset: earliest', 'committed: 0'],
  ['topic: audit', 'topic: [audit, orders]'],
  ['title: Paid twice', 'name: Paid twice'],
  ['title: Paid twice', 'title: Retries: paid twice'],
  ['id: shop', 'id: Paid_Twice'],
  ['processes:', 'services:'],
  ['end:', 'expect:'],
  ['  orders: {', '  ordrs: {'],
  ['[one-row-per-event]', '[no-duplicates]'],
  ['[one-row-per-event]', '[exactly-once]'],
  ['[one-row-per-event]', '[every-row-published: { table: shop.payments }]'],
  ['[one-row-per-event]', '[all-is-well: { table: shop.payments }]'],
  ['[one-row-per-event]', '[once-per-fact: { table: payments, fact: event_id }]'],
  ['auditors: { topic: audit }', 'auditors: { topic: [audit, orders] }'],
  ['auditors: { topic: audit }', 'auditors: { topics: audit }'],
  ['auditors: { topic: audit }', 'auditors: audit'],
  ['reset: earliest }', 'reset: earliest, committed: 0 }'],
  ['{ partitions: 2, replicas: 3 }', '{ replicas: 3 }'],
  ['    program: handler\n', ''],
  ['{ program: endpoint, ', '{ '],
  step('C1: { commit: 1 }'),
  step('{ run: all, until: idle }'),
  step('run: idle'),
  ['events:\n', '<<<<<<< HEAD\nintro: a\n=======\nintro: b\n>>>>>>> other\nevents:\n'],

  ...[
    'send audit { id: :event_id }',
    'send audit',
    'send to adit',
    'try\n  send to audit\ncatch\n  fail\nend',
    'iff row\n  send to audit\nend',
    'if found\n  send to audit\nend',
  ].map(inCode),
];
