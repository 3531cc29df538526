import { describe, expect, test } from 'vitest';
import { SERVICE_CODES, WARNING_CODES } from '../../../../src/common/model/diagnostic.ts';
import { diagnosticExamples } from '../../../../src/explain/diagnostic-examples.ts';
import { programs } from '../../../../src/simulator/programs/registry.ts';
import { renderDiagnostics } from '../../../../src/simulator/report/errors/diagnostics.ts';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';
import { maxSendsInUnit } from '../../../../src/simulator/scenario/max-sends.ts';
import { bundledIds, bundledText } from '../../../support/bundled.ts';
import { exampleFiles, scenarioAround } from '../../../support/example.ts';

function warningsOf(text: string): string[] {
  const loaded = loadScenario(text, exampleFiles);
  if (loaded.kind === 'diagnostics') throw new Error(JSON.stringify(loaded.diagnostics));
  return renderDiagnostics('x.yaml', text, loaded.warnings, 'en')
    .split('\n')
    .filter((line) => line.startsWith('x.yaml'))
    .map((line) => line.replace('x.yaml:', '').replace('warning ', ''));
}

const operations = [
  'begin',
  'tryInbox',
  'saveHistory',
  'commit',
  'rollback',
  'fetch',
  'commit-offset',
  'join',
] as const;

type Row = readonly [example: string, ...said: string[]];

const rows: Row[] = [
  [
    diagnosticExamples['skipped-migration'].wrong,
    '7:13 skipped-migration: ./db/V2_index.sql is skipped: the folder has Flyway migrations, whose names look like V2__name.sql; rename it, or list it in "schema"',
  ],
  [
    diagnosticExamples['topic-without-ids'].wrong,
    '6:3 topic-without-ids: no record of tickets has an event id in value.event_id, and no-lost-event needs one; if the id is in value.eventId, write "event-id: value.eventId" in the topic',
  ],
  [
    diagnosticExamples['never-pending'].wrong,
    '9:46 never-pending: a row counts as waiting only while sent is NULL, but this column is NOT NULL; name the value of a waiting row: "pending: {sent: false}"',
  ],
  [
    'databases: {db: {schema: tickets}}\nprocesses: {relay: {program: relay, database: db, topic: tickets, strategy: cdc}}\nsteps:\n  - crash: relay\n  - recreate-slot: relay',
  ],
  [
    `steps:${'\n  - P: {produce: {topic: tickets, value: {event_id: a}, count: 2}}'.repeat(2)}`,
    '11:8 repeated-event-id: "count" starts at 1 in every step, so "a-1" repeats an event id of line 10; for new events, use another event_id',
  ],
  [
    "actors: {W1: {database: history}}\nsteps:\n  - W1: SELECT true, 'true', now()\n    expect: {rows: [[true, 'true', 2026-10-03T09:00:00Z]]}",
    '11:22 postgres-spelling: PostgreSQL prints true as t; write it so, or quote true where a text is meant',
    '11:36 postgres-spelling: PostgreSQL prints 2026-10-03T09:00:00Z as "2026-10-03 09:00:00+00"; write it so, or quote 2026-10-03T09:00:00Z where a text is meant',
  ],
  [
    'events: {e1: {topic: tickets, value: {event_id: e1}}}\nsteps:\n  - publisher: {produce: {topic: tickets, value: {event_id: e1}}}',
  ],
  [
    'actors: {W1: {database: history}}\nsteps:\n  - W1: SELECT 1\n    fault: {error: 53300, occurrence: 2}',
    '11:12 fault-never-fires: the fault error can never fire: this step sends sql once, and the fault waits for number 2; correct "occurrence"',
  ],
  [
    'actors: {W1: {database: history}}\nsteps:\n  - W1: SELECT 1\n    as: found\n  - W1: SELECT ${each.first}\n    each: found\n    fault: {error: 53300, occurrence: 2}',
  ],
  [
    'steps:\n  - publisher: {produce: {topic: tickets, value: x, count: 3}}\n    fault: {kind: lost-reply, occurrence: 3}',
  ],
  [
    'steps:\n  - publisher: {produce: {topic: tickets, value: x, count: 3}}\n    fault: {produce: [{kind: lost-reply, occurrence: 1}, {kind: lost-reply, occurrence: 4}]}',
    '11:58 fault-never-fires: the fault lost-reply can never fire: this step sends produce 3 times, and the fault waits for number 4; correct "occurrence"',
  ],
  [
    // Each partition gets a separate request.
    'topics: {tickets: {partitions: 2}}\nactors: {C1: {group: history}}\nsteps:\n  - C1: {commit-offset: {offsets: {0: 1, 1: 0}}}\n    fault: {commit-offset: {error: NOT_COORDINATOR, occurrence: 2}}',
  ],
  [
    'topics: {tickets: {partitions: 2}}\nactors: {C1: {group: history}}\nsteps:\n  - C1: {commit-offset: {offsets: {0: 1, 1: 0}}}\n    fault: {commit-offset: {error: NOT_COORDINATOR, occurrence: 3}}',
    '11:28 fault-never-fires: the fault error can never fire: this step sends commit-offset 2 times, and the fault waits for number 3; correct "occurrence"',
  ],
  [
    'actors: {C1: {group: history}}\nsteps:\n  - C1: fetch\n    as: batch\n  - C1: {commit-offset: "${each.next}"}\n    each: batch\n    fault: {commit-offset: {error: NOT_COORDINATOR, occurrence: 2}}',
  ],
  [
    'steps:\n  - run: history\n    fault: {commit: {kind: lost-reply, occurrence: 2}}',
    '11:21 fault-never-fires: the fault lost-reply can never fire: one unit of work sends commit once at most, and the fault waits for number 2; correct "occurrence", or run until idle',
  ],
  ['steps:\n  - run: {process: history, until: idle}\n    fault: {commit: {kind: lost-reply, occurrence: 2}}'],
  [
    'processes: {history: {program: history, variant: split-inbox-first, group: history, database: history}}\nsteps:\n  - run: history\n    fault: {commit: {kind: lost-reply, occurrence: 2}}',
  ],
  [
    'processes: {history: {program: history, variant: no-inbox, group: history, database: history}}\nsteps:\n  - run: {process: history, until: idle}\n    fault: {tryInbox: lost-reply}',
    '11:23 fault-never-fires: the fault lost-reply can never fire: the program of history sends no tryInbox in this variant; choose one of its operations',
  ],
  [
    'steps:\n  - run: history\n    fault: {join: lost-reply}',
    '11:19 fault-never-fires: the fault lost-reply can never fire: the program of history sends no join in this variant; choose one of its operations',
  ],
  [
    'processes: {history: {program: history, group: history, database: history, subscribe: true}}\nsteps:\n  - run: history\n    fault: {join: lost-reply}',
  ],
  [
    'steps:\n  - run: {process: history, until: commit}\n    fault: {commit: lost-reply}',
    '11:21 fault-never-fires: the fault lost-reply can never fire: this run pauses before commit is sent; put the fault on the run that goes on',
  ],
  ['steps:\n  - run: {process: history, until: commit}\n  - run: history\n    fault: {commit: lost-reply}'],
  [
    'steps:\n  - run: {process: history, until: commit}\n  - run: {process: history, until: commit}\n    fault: {commit: lost-reply}',
  ],
  ['steps:\n  - run: {process: history, until: commit}\n    fault: {saveHistory: lost-reply}'],
  [
    'steps:\n  - crash: history\n  - run: history\n    fault: {commit: lost-reply}',
    '11:5 dead-actor: history is dead since line 10, so that this step is not taken; put "restart: history" before it',
    '12:21 fault-never-fires: the fault lost-reply can never fire: history is dead at this step; put "restart: history" before it',
  ],
  [
    'actors: {W1: {database: history}}\nsteps:\n  - W1: BEGIN\n    fault: crash-after\n  - W1: COMMIT\n  - restart: W1\n  - W1: BEGIN',
    '12:5 dead-actor: W1 is dead since line 10, so that this step is not taken; put "restart: W1" before it',
  ],
  ['steps:\n  - run: history\n    fault: {commit: crash-after}\n  - run: history'],
  [
    'steps:\n  - crash: history\nbranches:\n  again: {steps: [{restart: history}, {run: history}]}\n  not: {steps: [{run: history}]}',
    '13:18 dead-actor: history is dead since line 10, so that this step is not taken; put "restart: history" before it',
  ],
  [
    'steps:\n  - crash: history\n  - crash: history',
    '11:5 dead-actor: history is dead since line 10, so that this step is not taken; put "restart: history" before it',
  ],
  [
    'events: {e1: {topic: tickets, value: x}, e2: {topic: tickets, value: y}}\nsteps:\n  - publisher: {enqueue: e1}',
    '11:42 never-produced: no step sends "e2"; produce it, or leave it out',
  ],
  [
    'events: {e1: {topic: tickets, value: x}}\nbranches:\n  one: {steps: [{run: history}]}\n  two: {steps: [{publisher: {produce: e1}}]}',
  ],
  [
    'actors: {W1: {database: history}, W2: {database: history}}\nsteps:\n  - W1: SELECT 1',
    '11:35 unused-actor: no step is taken by "W2"; leave it out',
  ],
  [
    'invariants: [one-row-per-event]\nsteps:\n  - say: over',
    '7:13 unused-actor: no step lets "history" run; add "run: history", or leave it out',
  ],
  ['invariants: [one-row-per-event]\nsteps:\n  - restart: history'],
  [
    'databases: {shop: {schema: CREATE TABLE outbox (sku text)}}\nprocesses: {relay: {program: relay, database: shop, topic: tickets}}',
    '7:13 keyless-outbox: relay sends records without a key, because shop.outbox has no column aggregate_id or ticket_id; add one',
  ],
  [
    'databases: {history: {schema: history}, shop: {schema: "CREATE TABLE t (a text DEFAULT current_schema)"}}',
    '4:88 server-difference: current_schema may give another result than on your server: with several databases or --postgres URL, schemas are renamed and share one catalog',
  ],
  [
    'databases: {history: {schema: "CREATE TABLE t (a text DEFAULT current_user)"}}',
    '4:63 ignored-role: roles are ignored, so current_user gives a role of the simulator, not one of yours',
  ],
  [
    'steps:\n  - run: history\n    fault: {commit: {kind: lost-reply, noticed: there}}\n  - {say: here, label: here}\n  - {say: there, label: there}',
    '12:24 unused-label: no fault waits for the label "here"; leave it out, or name it in a "delay", "late-reply" or "noticed"',
  ],
  ['steps:\n  - run: history\n    fault: {commit: {late-reply: there}}\n  - {say: there, label: there}'],
  [
    'title: {en: Twice, ru: Дважды}\nsteps:\n  - say: over\n  - say: It is over.',
    '11:10 missing-translation: "say" has one text, while others are written {en: ..., ru: ...}; translate it too',
  ],
  ['title: Two words\nsteps:\n  - say: It is over.'],
  [
    'title: {en: Twice, ru: Дважды}\nsteps:\n  - run: history\n    ask: Is it over?',
    '11:10 missing-translation: "ask" has one text, while others are written {en: ..., ru: ...}; translate it too',
  ],
  [
    'invariants: [drained, {name: mine, database: history, sql: SELECT 1 WHERE false, message: It is so}]\nsteps:\n  - say: {en: Over, ru: Конец}',
    '2:8 missing-translation: "title" has one text, while others are written {en: ..., ru: ...}; translate it too',
    '8:91 missing-translation: "message" has one text, while others are written {en: ..., ru: ...}; translate it too',
  ],
  [
    'title: {en: Some title, ru: Название}\nteaches: {en: Something, ru: Что-то}\nbranches:\n  one: {invariants: [{name: mine, database: history, sql: SELECT 1 WHERE false, message: It is so}], steps: [{run: history}]}',
    '12:90 missing-translation: "message" has one text, while others are written {en: ..., ru: ...}; translate it too',
  ],
  [
    'branches:\n  one: {title: Branch one, steps: [{say: {en: Over, ru: Конец}}]}',
    '2:8 missing-translation: "title" has one text, while others are written {en: ..., ru: ...}; translate it too',
    '12:16 missing-translation: "title" has one text, while others are written {en: ..., ru: ...}; translate it too',
  ],
  [
    'events: {e1: {topic: tickets, value: {event_id: 1}}}\nsteps:\n  - publisher: {produce: e1}',
    '11:49 numeric-event-id: event_id is a number in this JSON, and the checks know events by texts; quote it if a text is meant',
  ],
  [
    'events: {e1: {topic: tickets, value: {event_id: true}}, e2: {topic: tickets, value: {event_id: }}}\nsteps:\n  - publisher: {produce: e1}\n  - publisher: {produce: {event: e2, value: {event_id: [e2]}}}',
    '11:56 no-event-id: event_id is no text here but a list, so that this record carries no event; write a text, in quotes if need be, or leave event_id out',
    '12:49 no-event-id: event_id is no text here but "true", so that this record carries no event; write a text, in quotes if need be, or leave event_id out',
    '12:96 no-event-id: event_id is no text here but nothing, so that this record carries no event; write a text, in quotes if need be, or leave event_id out',
  ],
  [
    'actors: {W1: {database: history}}\nsteps:\n  - W1: SELECT random(), clock_timestamp()',
    '10:16 wall-clock: random differs from run to run; use a constant, or nextval() of a sequence if the values must differ',
  ],
  [
    'actors: {W1: {database: history}}\nsteps:\n  - W1: SELECT PG_BACKEND_PID()',
    '10:16 wall-clock: PG_BACKEND_PID differs from run to run; identify the session by a constant, such as the participant name',
  ],
  [
    'actors: {W1: {database: history}}\nsteps:\n  - W1: SELECT uuidv7()',
    '10:16 wall-clock: uuidv7 differs from run to run; use gen_random_uuid() without a schema name, which returns the same UUIDs in every run',
  ],
  [
    'actors: {W1: {database: history}}\nsteps:\n  - W1: SELECT pg_conf_load_time()',
    '10:16 wall-clock: pg_conf_load_time differs from run to run; use now(), which follows the scenario clock, or a constant',
  ],
  [
    'actors: {W1: {database: history}}\nsteps:\n  - W1: SELECT pg_current_wal_lsn()',
    '10:16 wall-clock: pg_current_wal_lsn differs from run to run; add a database with "replica-of", which makes WAL positions repeatable, or use a sequence',
  ],
  [
    'actors: {W1: {database: history}}\nsteps:\n  - W1: SELECT i.xmin::text::bigint, CAST(xmax AS text), xmin::xid8, xmin FROM inbox i',
    ...['18', '43'].map(
      (column, index) =>
        `10:${column} plain-transaction-id: ${['xmin', 'xmax'][index]} holds a transaction id, and as another type it is printed as the server counts it, which differs from server to server; leave out the cast`,
    ),
  ],
  [
    'title: Lesson #3\nsteps:\n  - run: history',
    '2:15 lost-words: YAML takes "#3" for a comment, because a blank stands before it; if it belongs to the text, quote the whole text; if not, put a blank behind the "#"',
  ],
  [
    'databases:\n  history: {schema: history}\n  shop: {schema: "CREATE TABLE t (a date, b date DEFAULT now())", rows: {t: [[02.01.2026], {b: 2026-01-02}, [13/01/2026]]}}\nsteps:\n  - run: history',
    '6:79 ambiguous-date: PostgreSQL takes the first number of 02.01.2026 for the month and stores 2026-02-01; write that, or 2026-01-02',
  ],
  [
    diagnosticExamples['transaction-order'].wrong,
    '10:9 transaction-order: the client refuses this begin-transaction: P1 has a transactional.id and has not initialized it since its start; put "P1: init-transactions" before it',
  ],
  [
    diagnosticExamples['records-never-race'].wrong,
    '21:14 records-never-race: the instances of history read one partition, so different records never race, and a lost update can win; add "survives: all" to the scenario, or "races" to that list',
  ],
  [
    diagnosticExamples['never-compacted'].wrong,
    '8:30 never-compacted: tickets is never compacted here: the cleaner leaves the active segment alone, and that stays active for 7 days; add "segment.ms: 1m", and send a record after that time',
  ],
  [
    diagnosticExamples['unknown-command'].wrong,
    '14:7 unknown-command: in line 2 of the code: the line with "efect" is neither a command nor an SQL statement; did you mean "effect NAME", "effect NAME key :name"?',
  ],
  [
    diagnosticExamples['no-effect'].wrong,
    '15:16 no-effect: max.poll.interval.ms has no effect here: only a member of a group uses it, and this consumer is not one; add "subscribe: true"',
  ],
  [
    diagnosticExamples.simplified.wrong,
    '6:25 simplified: a real replica cannot read an unlogged table, but here its rows are replicated; remove UNLOGGED',
  ],
  ['steps: []', '1:5 no-steps: nothing happens in this scenario; give it "steps"'],
  [
    'invariants: []\nsteps:\n  - run: history',
    '1:5 nothing-judged: nothing is judged here, so that every run is inconclusive; add "invariants", "end" or an "expect"',
  ],
  ['invariants: []\nsteps:\n  - run: history\n    expect: {outcome: applied}'],
  ['invariants: []\nsteps:\n  - run: history\nend: {tables: {history.inbox: []}}'],
];

describe('likely errors', () => {
  test.each(rows)('%j', (example, ...said) => {
    expect(warningsOf(scenarioAround(example))).toEqual(said);
  });

  test('every warning has a case', () => {
    const codes = new Set(rows.flatMap(([, ...said]) => said.map((line) => line.split(/[ :]/)[2])));
    // The loader never reports those; see test/integration/simulator/diagnosis.
    expect(WARNING_CODES.filter((code) => !codes.has(code) && !SERVICE_CODES.includes(code))).toEqual([
      'suspicious-code',
      'unknown-placeholder',
    ]);
  });
});

test('no bundled scenario has a warning', () => {
  for (const id of bundledIds()) expect(warningsOf(bundledText(id)), id).toEqual([]);
});

test('warnings appear only if there are no errors', () => {
  const loaded = loadScenario(scenarioAround('steps:\n  - crash: history\n  - run: history\n  - ruun: history'));
  expect(loaded.kind === 'diagnostics' && loaded.diagnostics.map(({ code }) => code)).toEqual(['unknown-key']);
});

test('the maximum number of sends of each operation in one unit of work, for each variant of history', () => {
  const consumer = { group: 'g', partitions: [0], config: {} };
  const most = programs.slice(0, 1).flatMap(({ name: program, variants }) =>
    variants.map(({ name: variant }) => {
      const spec = {
        name: 'p',
        program,
        variant,
        database: 'd',
        consumer,
        topic: null,
        sendsTo: [],
        codeLines: [],
        expectedErrors: [],
        producer: {},
        programOptions: {},
      };
      return [variant, ...operations.map((operation) => maxSendsInUnit(spec, operation))];
    }),
  );
  expect(most).toEqual([
    ['inbox', 1, 1, 1, 1, 1, 1, 1, 0],
    ['split-inbox-first', 2, 1, 1, 2, 1, 1, 1, 0],
    ['split-history-first', 2, 1, 1, 2, 1, 1, 1, 0],
    ['no-inbox', 1, 0, 1, 1, 1, 1, 1, 0],
    ['check-then-insert', 1, 1, 1, 1, 1, 1, 1, 0],
    ['offset-first', 1, 1, 1, 1, 1, 1, 1, 0],
    ['highest-offset', 1, 1, 1, 1, 1, 1, 1, 0],
    ['unknown-advances', 1, 1, 1, 1, 1, 1, 1, 0],
    ['no-rows-is-error', 1, 1, 1, 1, 1, 1, 1, 0],
    ['save-after-false', 1, 1, 1, 1, 1, 1, 1, 0],
    ['rollback-after-commit', 1, 1, 1, 1, 1, 1, 1, 0],
    ['no-rollback', 1, 1, 1, 1, 0, 1, 1, 0],
    ['wrapped-error', 1, 1, 1, 1, 1, 1, 1, 0],
    ['park-unreadable', 1, 1, 1, 1, 1, 1, 1, 0],
  ]);
});
