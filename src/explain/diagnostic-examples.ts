import type { DiagnosticCode } from '../common/model/diagnostic.ts';

/**
 * An invalid example and its fixed version, each as a few top-level keys of a scenario or service file. A test checks
 * every example.
 */
export interface Example {
  readonly wrong: string;
  readonly right: string;
}

const camelCaseId = (topic: string) =>
  `topics:\n  tickets: ${topic}\ninvariants: [no-lost-event]\nsteps:\n  - publisher: {produce: {topic: tickets, value: {eventId: e1}}}\n  - run: history`;

const statusColumn = (pending: string) =>
  `databases:\n  history: {schema: history}\n  shop:\n    schema: CREATE TABLE outbox (event_id text,\n      sent boolean NOT NULL DEFAULT false)\n    roles: {source: {table: outbox, pending: ${pending}}}\nsteps:\n  - run: history`;

const transactionalSetup = 'actors:\n  P1: {producer: {transactional.id: p1}}\nsteps:\n';

const handler = (lastLine: string) =>
  `processes:\n  history:\n    program: handler\n    database: history\n    group: history\n    code: |\n      SELECT :event_id\n      ${lastLine}\nsteps:\n  - run: history`;

const challenge = (solution: string) =>
  `challenge:\n  goal: Commit the offset.\n  solution: ${solution}\n${handler('SELECT 2')}`;

const racingChallenge = challenge('{code: {history: commit offset}}\n  instances: 2');

const lossSentence = (field: string) =>
  `${challenge(`{code: {history: commit offset}}\n  losses: {drained: {stuck: "Stuck at \${${field}}."}}`)}\n  - publisher: {produce: {topic: tickets, value: {event_id: a}}}`;

const compactedTopic = (extraConfig: string) =>
  `topics:\n  tickets:\n    partitions: 1\n    config: {cleanup.policy: compact${extraConfig}}\nsteps:\n  - advance: 1h\n  - run: history`;

const slowConsumer = (extraKey: string) =>
  `actors:\n  C1:\n    group: history\n${extraKey}    consumer: {max.poll.interval.ms: 10s}\nsteps:\n  - run: history\n  - C1: fetch`;

const replicatedTable = (persistence: string) =>
  `databases:\n  history: {schema: history}\n  shop: {schema: CREATE ${persistence}TABLE carts (id int)}\n  copy: {replica-of: shop, lag: 1s}\nsteps:\n  - run: history`;

export const diagnosticExamples: Readonly<Record<DiagnosticCode, Example>> = {
  'yaml-syntax': {
    wrong: 'teaches: Remember: an offset is no proof',
    right: 'teaches: "Remember: an offset is no proof"',
  },
  'wrong-code': { wrong: handler('if inserted'), right: handler('commit offset') },
  'wrong-challenge': { wrong: challenge('{}'), right: challenge('{code: {history: commit offset}}') },
  'too-deep': { wrong: `title: ${'['.repeat(101)}`, right: 'title: The same event arrives twice' },
  empty: { wrong: '# nothing yet', right: 'steps:\n  - run: history' },
  'unknown-key': { wrong: 'steps:\n  - ruun: history', right: 'steps:\n  - run: history' },
  'unquoted-text': {
    wrong: 'title: {en: Twice, the same event, ru: Одно событие дважды}',
    right: 'title: {en: "Twice, the same event", ru: Одно событие дважды}\nteaches: {en: Something, ru: Что-то}',
  },
  'look-alike-letter': {
    wrong: 'actors:\n  C1: {group: history}\nsteps:\n  - \u04211: fetch',
    right: 'actors:\n  C1: {group: history}\nsteps:\n  - C1: fetch',
  },
  'actor-runs': {
    wrong: 'actors:\n  C1: {group: history}\nsteps:\n  - run: C1',
    right: 'actors:\n  C1: {group: history}\nsteps:\n  - C1: fetch',
  },
  'operation-as-sql': {
    wrong: 'actors:\n  C1: {database: history, group: history}\nsteps:\n  - C1: fetch 3',
    right: 'actors:\n  C1: {database: history, group: history}\nsteps:\n  - C1: {fetch: 3}',
  },
  'not-a-step': {
    wrong: 'actors:\n  C1: {group: history}\nsteps:\n  - C1: acknowledge',
    right: 'actors:\n  C1: {group: history}\nsteps:\n  - C1: {commit-offset: {partition: 0, offset: 1}}',
  },
  'comment-cuts-text': {
    wrong: "actors:\n  W1: {database: history}\nsteps:\n  - W1: INSERT INTO inbox VALUES ('e #1')",
    right: "actors:\n  W1: {database: history}\nsteps:\n  - W1: |\n      INSERT INTO inbox VALUES ('e #1')",
  },
  'odd-character': { wrong: 'teaches:\u00a0Something', right: 'teaches: Something' },
  'each-missing': {
    wrong: `actors:
  W1: {database: history}
steps:
  - W1: SELECT event_id FROM inbox
    as: found
  - W1: DELETE FROM inbox WHERE event_id = \${each.event_id}`,
    right: `actors:
  W1: {database: history}
steps:
  - W1: SELECT event_id FROM inbox
    as: found
  - W1: DELETE FROM inbox WHERE event_id = \${each.event_id}
    each: found`,
  },
  'duplicate-name': {
    wrong: 'steps:\n  - {say: first, label: here}\n  - {say: second, label: here}',
    right: `steps:
  - run: history
    fault: {commit: {delay: here}}
  - {say: second, label: here}`,
  },
  'missing-key': {
    wrong: 'groups:\n  history: {reset: earliest}',
    right: 'groups:\n  history: {topic: tickets, reset: earliest}',
  },
  'actor-lacks': {
    wrong: 'actors:\n  C1: {database: history}\nsteps:\n  - C1: fetch',
    right: 'actors:\n  C1: {group: history}\nsteps:\n  - C1: fetch',
  },
  'process-acts': {
    wrong: "steps:\n  - history: INSERT INTO inbox VALUES ('e1')",
    right: "actors:\n  W1: {database: history}\nsteps:\n  - W1: INSERT INTO inbox VALUES ('e1')",
  },
  'wrong-type': { wrong: 'topics:\n  tickets: 3', right: 'topics:\n  tickets: {partitions: 3}' },
  'wrong-value': { wrong: 'steps:\n  - advance: 5 minutes', right: 'steps:\n  - advance: 5m' },
  'unknown-name': {
    wrong: 'end:\n  tables:\n    history.inbocks: []',
    right: 'end:\n  tables:\n    history.inbox: []',
  },
  'not-one-action': {
    wrong: 'steps:\n  - run: history\n    restart: history',
    right: 'steps:\n  - run: history\n  - restart: history',
  },
  'impossible-fault': {
    wrong: 'steps:\n  - run: history\n    fault: {rollback: {error: "40001"}}',
    right: 'steps:\n  - run: history\n    fault: {commit: {error: "40001"}}',
  },
  'fault-not-in-step': {
    wrong: 'steps:\n  - run: history\n    fault: {produce: lost-reply}',
    right: 'steps:\n  - run: history\n    fault: {commit: lost-reply}',
  },
  'reserved-name': {
    wrong: 'actors:\n  check: {database: history}\nsteps:\n  - say: over',
    right: 'actors:\n  checker: {database: history}\nsteps:\n  - checker: SELECT event_id FROM inbox',
  },
  'wrong-expression': {
    wrong: `actors:
  W1: {database: history, memory: {id: e1}}
steps:
  - W1: INSERT INTO inbox VALUES (\${id + 1})`,
    right: `actors:
  W1: {database: history, memory: {id: e1}}
steps:
  - W1: INSERT INTO inbox VALUES (\${id} || '-1')`,
  },
  'quoted-expression': {
    wrong: `actors:
  W1: {database: history, memory: {id: e1}}
steps:
  - W1: INSERT INTO inbox VALUES ('\${id}')`,
    right: `actors:
  W1: {database: history, memory: {id: e1}}
steps:
  - W1: INSERT INTO inbox VALUES (\${id})`,
  },
  'missing-parameter': {
    wrong: 'actors:\n  W1: {database: history}\nsteps:\n  - W1: INSERT INTO inbox VALUES ($2)\n    params: [e1]',
    right: 'actors:\n  W1: {database: history}\nsteps:\n  - W1: INSERT INTO inbox VALUES ($1)\n    params: [e1]',
  },
  'not-remembered': {
    wrong: `actors:
  W1: {database: history}
steps:
  - W1: SELECT event_id FROM inbox
    as: found
  - W1: DELETE FROM inbox WHERE event_id = \${fuond.first.event_id}`,
    right: `actors:
  W1: {database: history}
steps:
  - W1: SELECT event_id FROM inbox
    as: found
  - W1: DELETE FROM inbox WHERE event_id = \${found.first.event_id}`,
  },
  'modifier-not-here': {
    wrong: 'steps:\n  - advance: 5s\n    fault: {commit: lost-reply}',
    right: 'steps:\n  - advance: 5s\n  - run: history\n    fault: {commit: lost-reply}',
  },
  'expectation-not-here': {
    wrong: 'steps:\n  - advance: 5s\n    expect: {outcome: applied}',
    right: 'steps:\n  - run: history\n    expect: {outcome: applied}\n  - advance: 5s',
  },
  'refused-statement': {
    wrong: 'actors:\n  W1: {database: history}\nsteps:\n  - W1: SET statement_timeout = 100',
    right:
      'actors:\n  W1: {database: history}\nsteps:\n  - W1: BEGIN\n  - W1: SET LOCAL statement_timeout = 100\n  - W1: COMMIT',
  },
  'several-statements': {
    wrong: "actors:\n  W1: {database: history}\nsteps:\n  - W1: BEGIN; INSERT INTO inbox VALUES ('e1')",
    right:
      "actors:\n  W1: {database: history}\nsteps:\n  - W1: BEGIN\n  - W1: INSERT INTO inbox VALUES ('e1')\n  - W1: COMMIT",
  },
  'schema-file': {
    wrong: 'databases:\n  history: {schema: history}\n  mine: {schema: ../elsewhere/mine.sql}',
    right: 'databases:\n  history: {schema: history}\n  mine: {schema: CREATE TABLE jobs (id text PRIMARY KEY)}',
  },
  'not-simulated': {
    wrong: 'topics:\n  tickets: {partitions: 1, config: {compression.type: gzip}}',
    right: 'topics:\n  tickets: {partitions: 1, config: {retention.ms: 7d}}',
  },
  'conflicting-settings': {
    wrong:
      'actors:\n  R1: {producer: {enable.idempotence: true, acks: 1}}\nsteps:\n  - R1: {produce: {topic: tickets}}',
    right:
      'actors:\n  R1: {producer: {enable.idempotence: false, acks: 1}}\nsteps:\n  - R1: {produce: {topic: tickets}}',
  },
  'knobs-conflict': {
    wrong:
      'databases:\n  tickets: {schema: tickets}\nprocesses:\n  relay: {program: relay, database: tickets, topic: tickets, strategy: cdc, interval: 5s}\nsteps:\n  - run: relay',
    right:
      'databases:\n  tickets: {schema: tickets}\nprocesses:\n  relay: {program: relay, database: tickets, topic: tickets, strategy: cdc, batch: 10}\nsteps:\n  - run: relay',
  },
  'fault-never-fires': {
    wrong: 'steps:\n  - run: history\n    fault: {commit: {error: "40001", occurrence: 2}}',
    right: 'steps:\n  - run: {process: history, until: idle}\n    fault: {commit: {error: "40001", occurrence: 2}}',
  },
  'never-produced': {
    wrong: 'events:\n  e1: {topic: tickets, value: {event_id: e1}}\nsteps:\n  - run: history',
    right:
      'events:\n  e1: {topic: tickets, value: {event_id: e1}}\nsteps:\n  - publisher: {produce: e1}\n  - run: history',
  },
  'postgres-spelling': {
    wrong: 'actors:\n  W1: {database: history}\nsteps:\n  - W1: SELECT true\n    expect: {rows: [[true]]}',
    right: 'actors:\n  W1: {database: history}\nsteps:\n  - W1: SELECT true\n    expect: {rows: [[t]]}',
  },
  'unused-actor': {
    wrong: 'actors:\n  W1: {database: history}\nsteps:\n  - run: history',
    right: 'actors:\n  W1: {database: history}\nsteps:\n  - W1: SELECT event_id FROM inbox\n  - run: history',
  },
  'keyless-outbox': {
    wrong:
      'databases:\n  shop:\n    schema: CREATE TABLE outbox (seq serial, event_id text,\n      sku text, payload jsonb, published_at timestamptz)\nprocesses:\n  relay: {program: relay, database: shop, topic: tickets}',
    right:
      'databases:\n  shop:\n    schema: CREATE TABLE outbox (seq serial, event_id text,\n      aggregate_id text, payload jsonb, published_at timestamptz)\nprocesses:\n  relay: {program: relay, database: shop, topic: tickets}',
  },
  'server-difference': {
    wrong:
      'databases:\n  history: {schema: history}\n  shop:\n    schema: CREATE TABLE log (source text DEFAULT current_schema())',
    right:
      "databases:\n  history: {schema: history}\n  shop:\n    schema: CREATE TABLE log (source text DEFAULT 'public')",
  },
  'ignored-role': {
    wrong:
      'databases:\n  history: {schema: history}\n  shop:\n    schema: CREATE TABLE t (id int);\n      ALTER TABLE t ENABLE ROW LEVEL SECURITY;\n      CREATE POLICY mine ON t TO app USING (id = 1)\nactors:\n  A: {database: shop}\nsteps:\n  - A: TABLE t\n  - run: history',
    right:
      'databases:\n  history: {schema: history}\n  shop:\n    schema: CREATE TABLE t (id int);\n      ALTER TABLE t ENABLE ROW LEVEL SECURITY;\n      ALTER TABLE t FORCE ROW LEVEL SECURITY;\n      CREATE POLICY mine ON t USING (id = 1)\nactors:\n  A: {database: shop}\nsteps:\n  - A: TABLE t\n  - run: history',
  },
  'skipped-migration': {
    wrong:
      'databases:\n  history:\n    # The folder has V1__tables.sql and V2_index.sql.\n    schema: ./db\nsteps:\n  - run: history',
    right: 'databases:\n  history:\n    schema: [./db, ./db/V2_index.sql]\nsteps:\n  - run: history',
  },
  'unused-label': {
    wrong: 'steps:\n  - run: history\n    label: here',
    right: 'steps:\n  - run: history\n    fault: {commit: {delay: here}}\n  - advance: 5s\n    label: here',
  },
  'lost-words': { wrong: 'teaches: Lesson #3 on the inbox', right: 'teaches: "Lesson #3 on the inbox"' },
  'missing-translation': {
    wrong: 'title: {en: Twice, ru: Дважды}\nteaches: An offset is no proof',
    right: 'title: {en: Twice, ru: Дважды}\nteaches: {en: An offset is no proof, ru: Offset ничего не доказывает}',
  },
  'numeric-event-id': {
    wrong: 'events:\n  e1: {topic: tickets, value: {event_id: 900}}\nsteps:\n  - publisher: {produce: e1}',
    right: 'events:\n  e1: {topic: tickets, value: {event_id: "900"}}\nsteps:\n  - publisher: {produce: e1}',
  },
  'no-event-id': {
    wrong: 'events:\n  e1: {topic: tickets, value: {event_id: null}}\nsteps:\n  - publisher: {produce: e1}',
    right: 'events:\n  e1: {topic: tickets, value: {event_id: e1}}\nsteps:\n  - publisher: {produce: e1}',
  },
  'topic-without-ids': {
    wrong: camelCaseId('{partitions: 1}'),
    right: camelCaseId('{partitions: 1, event-id: value.eventId}'),
  },
  'never-pending': { wrong: statusColumn('sent'), right: statusColumn('{sent: false}') },
  'suspicious-code': { wrong: handler('SELECT @value'), right: handler('SELECT :value') },
  'unknown-placeholder': { wrong: lossSentence('customer'), right: lossSentence('event_id') },
  'unknown-command': { wrong: handler('efect charge'), right: handler('effect charge') },
  'repeated-event-id': {
    wrong:
      'steps:\n  - P: {produce: {topic: tickets, value: {event_id: a}, count: 2}}\n  - P: {produce: {topic: tickets, value: {event_id: a}, count: 3}}',
    right:
      'steps:\n  - P: {produce: {topic: tickets, value: {event_id: a}, count: 2}}\n  - P: {produce: {topic: tickets, value: {event_id: b}, count: 3}}',
  },
  'wall-clock': {
    wrong: 'actors:\n  W1: {database: history}\nsteps:\n  - W1: SELECT random()',
    right: 'actors:\n  W1: {database: history}\nsteps:\n  - W1: SELECT 0.5',
  },
  'plain-transaction-id': {
    wrong: 'actors:\n  W1: {database: history}\nsteps:\n  - W1: SELECT xmin::text FROM inbox',
    right: 'actors:\n  W1: {database: history}\nsteps:\n  - W1: SELECT xmin FROM inbox',
  },
  'ambiguous-date': {
    wrong:
      'databases:\n  history: {schema: history}\n  shop: {schema: CREATE TABLE t (born date), rows: {t: [[02.01.2026]]}}',
    right:
      'databases:\n  history: {schema: history}\n  shop: {schema: CREATE TABLE t (born date), rows: {t: [[2026-01-02]]}}',
  },
  'wrong-template': { wrong: 'env:\n  DB_DSN: ${postgres.uri}', right: 'env:\n  DB_DSN: ${postgres.url}' },
  'unusable-file': { wrong: 'setup:\n  - ./bin/api migrate', right: 'setup:\n  - run: ./bin/api migrate' },
  todo: { wrong: 'todo:\n  - Add the topics.', right: 'topics:\n  orders: {partitions: 3}' },
  'array-as-record': {
    wrong: 'input:\n  # The file has [{"id": "e1"}, {"id": "e2"}].\n  - send: {topic: orders, file: events.json}',
    right: 'input:\n  # The file has one object on each line.\n  - send: {topic: orders, file: events.jsonl}',
  },
  'bytes-as-json': {
    wrong: 'input:\n  - send: {topic: orders, value: {base64: CgJlMQ==}}',
    right: 'input:\n  - send: {topic: orders, bytes: {base64: CgJlMQ==}}',
  },
  'dead-actor': {
    wrong: 'steps:\n  - crash: history\n  - run: history',
    right: 'steps:\n  - crash: history\n  - restart: history\n  - run: history',
  },
  'transaction-order': {
    wrong: `${transactionalSetup}  - P1: begin-transaction`,
    right: `${transactionalSetup}  - P1: init-transactions\n  - P1: begin-transaction`,
  },
  'records-never-race': { wrong: racingChallenge, right: `survives: all\n${racingChallenge}` },
  'never-compacted': { wrong: compactedTopic(''), right: compactedTopic(', segment.ms: 1m') },
  'no-effect': { wrong: slowConsumer(''), right: slowConsumer('    subscribe: true\n') },
  simplified: { wrong: replicatedTable('UNLOGGED '), right: replicatedTable('') },
  'no-steps': { wrong: 'steps: []', right: 'steps:\n  - run: history' },
  'nothing-judged': {
    wrong: 'invariants: []\nsteps:\n  - run: history',
    right: 'invariants: [one-row-per-event]\nsteps:\n  - run: history',
  },
};
