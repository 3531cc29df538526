import { describe, expect, test } from 'vitest';
import { type DiagnosticCode, ERROR_CODES, SERVICE_CODES } from '../../../../src/common/model/diagnostic.ts';
import { renderDiagnostics } from '../../../../src/simulator/report/errors/diagnostics.ts';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';
import { stepMistakes } from '../../../support/step-mistakes.ts';

/** A valid scenario. Each test makes it invalid by changing `from` into `to`. */
const right = `id: right
title: {en: A title, ru: Название}
teaches: something
databases: {history: {schema: history}}
topics: {t: {partitions: 2}}
events:
  e1: {topic: t, key: k, value: {event_id: e1}}
groups:
  g: {topic: t, reset: earliest, committed: {0: 0}}
processes:
  p: {program: history, group: g, database: history}
invariants: [drained]
steps:
  - publisher: {produce: e1}
  - run: p
    fault: {commit: lost-reply}
    expect: {outcome: unknown}
  - {say: over, label: over}
end:
  tables: {history.inbox: [[e1]]}
  offsets: {g: {t: {0: 1}}}
  violates: [drained]
`;

function diagnose(text: string): string[] {
  const loaded = loadScenario(text);
  if (loaded.kind === 'scenario') return [];
  return renderDiagnostics('x.yaml', text, loaded.diagnostics, 'en')
    .split('\n')
    .filter((line) => line.startsWith('x.yaml'));
}

test('a missing key in the header does not hide the other errors', () => {
  const text = 'title: []\nteaches: t\nsteps:\n  - run: p\n';
  expect(diagnose(text)).toEqual([
    'x.yaml:1:1 error missing-key: "id" is required here; add it',
    'x.yaml:1:8 error wrong-type: expected a mapping with en, ru; found a list',
    'x.yaml:4:10 error unknown-name: there is no process "p"; define it first',
  ]);
});

describe('a colon in an unquoted text', () => {
  const ask = (answer: string) =>
    `  - run: p\n    ask:\n      question: Why?\n      right: 1\n      because: So\n      answers:\n        - No\n        - ${answer}`;
  const header = 'teaches: something';

  test.each([
    ['  - run: p', ask('Kafka rejects it: the schema is wrong'), '22:11', 'Kafka rejects it'],
    ['  - run: p', ask('Run: nothing'), '22:11', 'Run'],
    ['  - run: p', ask('One of these:'), '22:11', 'One of these'],
    [header, 'teaches:\n  The rule: one\n  Also: two', '4:3', 'The rule'],
    [header, 'teaches:\n  ru: Правило\n  en:\n    The rule: one', '6:5', 'The rule'],
  ])('gives one error (%#)', (old, text, position, key) => {
    expect(diagnose(right.replace(old, text))).toEqual([
      expect.stringContaining(`x.yaml:${position} error unquoted-text: "${key}" is read as a key`),
    ]);
  });

  test.each(['{english: one}', '\n  eng: one\n  rus: два', '\n  EN: one'])('is not suspected in %j', (text) => {
    const errors = diagnose(right.replace(header, `teaches: ${text}`)).join('\n');
    expect(errors).toContain('unknown-key');
    expect(errors).not.toContain('unquoted-text');
  });
});

test('the base scenario of these tests is valid', () => {
  expect(diagnose(right)).toEqual([]);
});

type Case = [code: DiagnosticCode, from: string, to: string, said: string];

const cases: Case[] = [
  [
    'wrong-value',
    'id: right',
    'id: NO',
    '1:5 error wrong-value: expected an id of at most 64 lowercase letters, digits and "-"; found "NO"',
  ],
  ['unknown-key', 'teaches:', 'taeches:', '3:1 error unknown-key: unknown key "taeches"; did you mean teaches?'],
  [
    'odd-character',
    'teaches: ',
    'teaches:\u00a0',
    '3:9 error odd-character: found a no-break space (U+00A0); type an ordinary space',
  ],
  ['missing-key', 'id: right\n', '', '1:1 error missing-key: "id" is required here; add it'],
  [
    'wrong-type',
    'topics: {t: {partitions: 2}}',
    'topics: {t: 2}',
    '5:13 error wrong-type: expected a mapping with partitions, replicas, spread, event-id, config, records; found "2"',
  ],
  [
    'wrong-type',
    '{en: A title, ru: Название}',
    '[A title]',
    '2:8 error wrong-type: expected a mapping with en, ru; found a list',
  ],
  ['missing-key', ', ru: Название', '', '2:8 error missing-key: "ru" is required here; add it'],
  [
    'wrong-value',
    'partitions: 2',
    'partitions: two',
    '5:26 error wrong-value: expected a whole number from 1 to 1024; found "two"',
  ],
  [
    'wrong-value',
    'id: right',
    'id: Not Right',
    '1:5 error wrong-value: expected an id of at most 64 lowercase letters, digits and "-"; found "Not Right"',
  ],
  [
    'unknown-name',
    'value: {event_id: e1}}',
    'value: {event_id: e1}, partition: 2}',
    '7:60 error unknown-name: there is no partition "2" of t; available: 0, 1',
  ],
  [
    'unknown-name',
    'schema: history',
    'schema: histroy',
    '4:31 error unknown-name: there is no schema "histroy"; did you mean history?',
  ],
  [
    'wrong-value',
    'reset: earliest',
    'reset: erliest',
    '9:24 error wrong-value: expected earliest, latest, none or by_duration: with an ISO 8601 duration, such as by_duration:PT1H; found "erliest"',
  ],
  [
    'unknown-name',
    'program: history',
    'program: hstory',
    '11:16 error unknown-name: there is no program "hstory"; did you mean history?',
  ],
  ['unknown-name', 'group: g,', 'group: gg,', '11:32 error unknown-name: there is no group "gg"; did you mean g?'],
  [
    'unknown-name',
    'database: history}',
    'database: histori}',
    '11:45 error unknown-name: there is no database "histori"; did you mean history?',
  ],
  [
    'unknown-name',
    'database: history}',
    'database: history, variant: inbx}',
    '11:63 error unknown-name: there is no variant "inbx"; did you mean inbox?',
  ],
  [
    'unknown-name',
    'database: history}',
    'database: history, partitions: [2]}',
    '11:67 error unknown-name: there is no partition "2" of t; available: 0, 1',
  ],
  [
    'unknown-name',
    'invariants: [drained]',
    'invariants: [draned]',
    '12:14 error unknown-name: there is no invariant "draned"; did you mean drained?',
  ],
  ['unknown-name', 'produce: e1', 'produce: e2', '14:26 error unknown-name: there is no event "e2"; did you mean e1?'],
  ['unknown-name', 'run: p\n', 'run: q\n', '15:10 error unknown-name: there is no process "q"; available: p'],
  [
    'unknown-name',
    'outcome: unknown',
    'outcome: unknwon',
    '17:23 error unknown-name: there is no outcome "unknwon"; did you mean unknown?',
  ],
  [
    'unknown-name',
    'history.inbox',
    'history.inbocks',
    '20:12 error unknown-name: there is no table "history.inbocks"; did you mean history.inbox?',
  ],
  [
    'unknown-name',
    'offsets: {g:',
    'offsets: {gr:',
    '21:13 error unknown-name: there is no group "gr"; did you mean g?',
  ],
  [
    'unknown-name',
    'offsets: {g: {t: {0: 1}}}',
    'offsets: {g: {t: {7: 1}}}',
    '21:21 error unknown-name: there is no partition "7" of t; available: 0, 1',
  ],
  [
    'unknown-name',
    'violates: [drained]',
    'violates: [honest-outcome]',
    '22:14 error unknown-name: there is no listed invariant "honest-outcome"; add it to "invariants"',
  ],
  [
    'unknown-name',
    'commit: lost-reply',
    'commit: lostreply',
    '16:21 error unknown-name: unknown fault "lostreply"; available: crash-before, crash-after, lost-request, lost-reply, error, delay, late-reply; did you mean lost-reply?',
  ],
  [
    'wrong-value',
    'commit: lost-reply',
    'commit: {delay: ovr}',
    '16:29 error wrong-value: expected a duration such as 5s, "later", or the label of a later step (here over); found "ovr"',
  ],
  [
    'fault-not-in-step',
    'commit: lost-reply',
    'comit: lost-reply',
    '16:13 error fault-not-in-step: this step never sends "comit"; its operations are begin, tryInbox, saveHistory, commit, rollback, sql, fetch, commit-offset, join',
  ],
  [
    'impossible-fault',
    'commit: lost-reply',
    'fetch: {delay: 5s}',
    '16:20 error impossible-fault: fetch does not support the fault delay: a delayed fetch is the same as an empty poll; remove the step or use lost-request',
  ],
  [
    'impossible-fault',
    'commit: lost-reply',
    'rollback: {error: 40001}',
    '16:23 error impossible-fault: rollback does not support the fault error: ROLLBACK fails only if the session is lost, never with 40001; use 57P01, lost-request or lost-reply',
  ],
  [
    'impossible-fault',
    'commit: lost-reply',
    'commit: {error: 4000}',
    '16:21 error impossible-fault: commit does not support the fault error: "4000" is not an error SQLSTATE (five digits or capital letters, not of class 00, 01 or 02)',
  ],
  [
    'impossible-fault',
    'commit: lost-reply',
    'commit: {error: "00000"}',
    '16:21 error impossible-fault: commit does not support the fault error: "00000" is not an error SQLSTATE (five digits or capital letters, not of class 00, 01 or 02)',
  ],
  [
    'impossible-fault',
    'commit: lost-reply',
    'fetch: {kind: lost-reply, noticed: later}',
    '16:20 error impossible-fault: fetch does not support the fault lost-reply: "noticed" applies only to a PostgreSQL session, and this operation has none; remove "noticed"',
  ],
  [
    'wrong-value',
    'commit: lost-reply',
    'commit: error',
    '16:21 error wrong-value: expected {error: ...} with a value; found "error"',
  ],
  [
    'wrong-value',
    'commit: lost-reply',
    'commit: {error: 40001, delay: 5s}',
    '16:21 error wrong-value: expected exactly one of kind, error, delay and late-reply',
  ],
  [
    'wrong-value',
    'commit: lost-reply',
    'commit: {kind: crash-after, noticed: later}',
    '16:50 error wrong-value: expected "noticed" only with lost-request or lost-reply: no other fault closes a connection silently',
  ],
  [
    'wrong-value',
    'commit: lost-reply',
    'commit: {kind: lost-reply, occurrence: 0}',
    '16:52 error wrong-value: expected a whole number from 1 to 1000000; found "0"',
  ],
  [
    'not-one-action',
    '  - run: p\n',
    '  - {run: p, crash: p}\n  - run: p\n',
    '15:14 error not-one-action: a step must have exactly one action, but this one has run, crash; split it into separate steps',
  ],
  [
    'not-one-action',
    '{say: over, label: over}',
    '{label: over}',
    '18:5 error not-one-action: a step needs one action: an actor with SQL or an operation, or a step type such as run, start, stop, crash, restart, advance, check, say',
  ],
  [
    'not-one-action',
    '{say: over, label: over}',
    '{ask: who}',
    '18:5 error not-one-action: a step needs one action: an actor with SQL or an operation, or a step type such as run, start, stop, crash, restart, advance, check, say',
  ],
  [
    'modifier-not-here',
    '{say: over, label: over}',
    '{advance: 5s, fault: {commit: lost-reply}}',
    '18:19 error modifier-not-here: "fault" does not apply to advance; remove it or move it to the right step',
  ],
  [
    'unknown-key',
    'publisher: {produce: e1}',
    'publisher: produce',
    '14:5 error unknown-key: "publisher" is not an actor or a step type; define it in "actors", or use one of run, start, stop, crash, restart, freeze, thaw, kill-session, recreate-slot, advance, replay, rebalance, reset-offsets, add-partitions, delete-records, broker, postgres, check, say, p',
  ],
  [
    'unknown-key',
    'run: p\n',
    'rn: p\n',
    '15:5 error unknown-key: "rn" is not an actor or a step type; did you mean run?',
  ],
  [
    'wrong-value',
    '{say: over, label: over}',
    '{advance: 5 minutes}',
    '18:15 error wrong-value: expected a duration such as 500ms, 2s, 10m, 3h or 8d; found "5 minutes"',
  ],
  [
    'wrong-type',
    '{say: over, label: over}',
    'over',
    '18:5 error wrong-type: expected a step, such as "run: history" (with the colon); found "over"',
  ],
  [
    'process-acts',
    'publisher: {produce: e1}',
    'p: {produce: e1}',
    '14:5 error process-acts: p is a process and can only run its program; write "run: p", or use an actor for produce',
  ],
  [
    'unknown-name',
    'publisher: {produce: e1}',
    'p: {seek: {partition: 5, offset: 0}}',
    '14:27 error unknown-name: there is no assigned partition "5"; available: 0, 1',
  ],
  [
    'unknown-key',
    'publisher: {produce: e1}',
    'publisher: {seek: {partition: 1, offset: 0}}',
    '14:5 error unknown-key: "publisher" is not an actor or a step type; define it in "actors", or use one of run, start, stop, crash, restart, freeze, thaw, kill-session, recreate-slot, advance, replay, rebalance, reset-offsets, add-partitions, delete-records, broker, postgres, check, say, p',
  ],
  [
    'unknown-name',
    'publisher: {produce: e1}',
    'p: {sek: {partition: 1, offset: 0}}',
    '14:9 error unknown-name: there is no operation "sek"; did you mean seek?',
  ],
  [
    'duplicate-name',
    '  - run: p\n',
    '  - {say: again, label: over}\n  - run: p\n',
    '19:24 error duplicate-name: duplicate label "over"; change or remove one of the two',
  ],
  [
    'reserved-name',
    'databases: {history:',
    'databases: {postgres: {schema: history}, history:',
    '4:13 error reserved-name: "postgres" is a reserved word; choose another name',
  ],
  [
    'reserved-name',
    '  p: {program',
    '  run: {program: history, group: g, database: history}\n  p: {program',
    '11:3 error reserved-name: "run" is a reserved word; choose another name',
  ],
  [
    'yaml-syntax',
    'teaches: something',
    'teaches: some: thing',
    '3:14 error yaml-syntax: invalid YAML: ": " turns the text before it into a key; quote the whole string, or use a "|" block',
  ],
  [
    'yaml-syntax',
    'teaches: something',
    'teaches: something\nteaches: something',
    '4:1 error yaml-syntax: invalid YAML: duplicate key; remove or rename one of the two',
  ],
  ['unknown-key', 'fault: {commit', 'falt: {commit', '16:5 error unknown-key: unknown key "falt"; did you mean fault?'],
  [
    'process-acts',
    '{say: over, label: over}',
    '{p: run}',
    '18:6 error process-acts: p is a process, and has no operation "run"; write "run: p"',
  ],
  [
    'wrong-value',
    'fault: {commit: lost-reply}',
    'fault: {}',
    '16:12 error wrong-value: expected a mapping from operations to faults, such as {commit: lost-reply}',
  ],
  [
    'wrong-value',
    'commit: lost-reply',
    'commit: [{kind: lost-reply}, {error: 40001}]',
    '16:21 error wrong-value: expected one fault per occurrence, but occurrence 1 has two',
  ],
  [
    'wrong-value',
    '{say: over, label: over}',
    '{advance: 999999999d}',
    '18:5 error wrong-value: expected at most 36525 days across all steps',
  ],
  [
    'duplicate-name',
    'database: history}',
    'database: history, partitions: [1, 1]}',
    '11:70 error duplicate-name: duplicate partition "1"; change or remove one of the two',
  ],
  [
    'unknown-key',
    'publisher: {produce: e1}',
    'broker: {produce: e1}',
    '14:14 error unknown-key: unknown key "produce"; available: refuse, accept, pause-replication, resume-replication, fail-over, stall, catch-up, stop, start',
  ],
  [
    'yaml-syntax',
    'teaches: something',
    'teaches: something\n---\na: b',
    '4:1 error yaml-syntax: invalid YAML: the file has several documents, separated by ---; put each scenario in its own file',
  ],
  [
    'yaml-syntax',
    '  - run: p\n',
    '\t- run: p\n',
    '15:1 error yaml-syntax: invalid YAML: tabs are not allowed in indentation; use spaces',
  ],
  [
    'too-deep',
    'teaches: something',
    `teaches: ${'['.repeat(101)}`,
    '3:109 error too-deep: more than 100 levels of nesting; flatten the structure',
  ],
  [
    'wrong-value',
    'database: history}\n',
    'database: history}\n  q: {program: history, variant: no-inbox, group: g, database: history}\n',
    '12:3 error wrong-value: expected a separate database: no-inbox needs a different schema than inbox, which p runs; found "history"',
  ],
  [
    'wrong-value',
    'topics: {t:',
    'topics: {..: {partitions: 1}, t:',
    '5:10 error wrong-value: expected a topic name: at most 249 letters, digits, ".", "_" and "-", not "." or ".." alone; found ".."',
  ],
  [
    'unquoted-text',
    '{en: A title, ru: Название}',
    '{en: A title, with a comma, ru: Название}',
    '2:22 error unquoted-text: "with a comma" is read as a key without a value, because a comma ends a string inside braces; if it is part of the string before it, quote the whole string',
  ],
  [
    'missing-key',
    'invariants: [drained]',
    'invariants: [drained, {name: mine, sql: SELECT 1, database: history}]',
    '12:23 error missing-key: "message" is required here; add it',
  ],
  [
    'missing-parameter',
    'invariants: [drained]',
    'invariants: [drained, {name: mine, sql: SELECT $1, database: history, message: m}]',
    '12:48 error missing-parameter: an invariant has no parameters; replace $1 with a literal value',
  ],
  [
    'missing-key',
    'invariants: [drained]',
    'actors: {a: {consumer: {max.poll.records: 1}}}\ninvariants: [drained]',
    '12:25 error missing-key: "group" is required here; add it',
  ],
  [
    'missing-key',
    'invariants: [drained]',
    'actors: {a: {partitions: []}}\ninvariants: [drained]',
    '12:10 error missing-key: "group" is required here; add it',
  ],
  [
    'missing-key',
    'invariants: [drained]',
    'actors: {a: {subscribe: false}}\ninvariants: [drained]',
    '12:25 error missing-key: "group" is required here; add it',
  ],
  [
    'wrong-value',
    'invariants: [drained]',
    'actors: {a: {group: g, subscribe: true, partitions: []}}\ninvariants: [drained]',
    '12:35 error wrong-value: expected "partitions" or "subscribe", not both: the group assigns partitions to its members',
  ],
  [
    'wrong-value',
    'databases: {history: {schema: history}}',
    'databases: {history: {schema: history, roles: {source: {table: inbox, group: g}}}}',
    '4:78 error wrong-value: expected "group" only in a "marker" or an "effect": consumer groups do not write to a source',
  ],
  [
    'reserved-name',
    'invariants: [drained]',
    'actors: {a: {memory: {each: 1}}}\ninvariants: [drained]',
    '12:23 error reserved-name: "each" is a reserved word; choose another name',
  ],
  [
    'schema-file',
    'schema: history',
    'schema: ./mine.sql',
    '4:31 error schema-file: cannot use ./mine.sql: files are not available here; put the SQL in the scenario',
  ],
  [
    'refused-statement',
    'schema: history}',
    'schema: "CREATE TABLE inbox (a int); SELECT pg_read_file(\'x\');"}',
    '4:67 error refused-statement: pg_read_file is not allowed in a schema: it reads files on the server; list the rows in the database\'s "rows"',
  ],
  [
    'not-simulated',
    'partitions: 2',
    'partitions: 2, config: {compression.type: gzip}',
    '5:38 error not-simulated: "compression.type" is not simulated: records are stored uncompressed here',
  ],
  [
    'not-simulated',
    'database: history}',
    'database: history, consumer: {auto.offset.reset: latest}}',
    '11:65 error not-simulated: "auto.offset.reset" is not simulated: set it on the group: {reset: earliest}',
  ],
  [
    'knobs-conflict',
    'program: history, group: g, database: history}',
    'program: relay, topic: t, database: history, strategy: cdc, interval: 5s}',
    '11:77 error knobs-conflict: relay cannot combine "interval: 5s" with "strategy: cdc": cdc streams from a slot and does not poll; remove "interval"',
  ],
  [
    'knobs-conflict',
    'program: history, group: g, database: history}',
    'program: relay, topic: t, database: history, strategy: claim, mark: before-send}',
    '11:75 error knobs-conflict: relay cannot combine "mark: before-send" with "strategy: claim": claim keeps its transaction open until the record is sent, so it cannot commit the mark earlier; use after-ack or on-enqueue',
  ],
  [
    'knobs-conflict',
    'program: history, group: g, database: history}',
    'program: relay, topic: t, database: history, variant: xmin, strategy: flag}',
    '11:77 error knobs-conflict: relay cannot combine "strategy: flag" with "variant: xmin": this variant needs a different value',
  ],
  [
    'unknown-name',
    'program: history, group: g, database: history}',
    'program: relay, topic: t, database: history, strategy: id-curser}',
    '11:62 error unknown-name: there is no value "id-curser"; did you mean id-cursor?',
  ],
  [
    'wrong-value',
    'program: history, group: g, database: history}',
    'program: relay, topic: t, database: history, batch: 0}',
    '11:59 error wrong-value: expected a whole number from 1 to 10000; found "0"',
  ],
  [
    'unknown-key',
    'database: history}',
    'database: history, strategy: flag}',
    '11:54 error unknown-key: unknown key "strategy"; available: program, variant, database, expected-errors, group, partitions, subscribe, discover-partitions, consumer, keeps-offsets, on-unknown, instances, running',
  ],
  [
    'missing-key',
    'program: history, group: g, database: history}',
    'program: relay, database: history}',
    '11:6 error missing-key: "topic" is required here; add it',
  ],
  [
    'wrong-value',
    '- run: p\n',
    '- run: {process: p, request: {order_id: x}}\n',
    '15:20 error wrong-value: expected a process that accepts requests, but p does not; remove "request"; found "p"',
  ],
  [
    'unknown-name',
    '- {say: over, label: over}',
    '- recreate-slot: p',
    '18:20 error unknown-name: there is no replication slot for "p"; define it first',
  ],
  [
    'conflicting-settings',
    'database: history}',
    'database: history, consumer: {heartbeat.interval.ms: 50s}}',
    '11:65 error conflicting-settings: heartbeat.interval.ms must be lower than session.timeout.ms',
  ],
  [
    'conflicting-settings',
    'database: history}',
    'database: history, subscribe: true, consumer: {session.timeout.ms: 5s}}',
    '11:82 error conflicting-settings: session.timeout.ms of a member must be between group.min.session.timeout.ms (6s) and group.max.session.timeout.ms (30min) of the broker',
  ],
  [
    'unknown-name',
    'partitions: 2',
    'partitions: 2, config: {retention: 5d}',
    '5:38 error unknown-name: there is no setting "retention"; did you mean retention.ms?',
  ],
  [
    'wrong-value',
    'partitions: 2',
    'partitions: 2, config: {retention.ms: soon}',
    '5:52 error wrong-value: expected a duration such as 500ms or 7d, or a whole number, from -1 to 9007199254740991 ms; found "soon"',
  ],
  [
    'wrong-code',
    'program: history,',
    'program: handler, code: if row,',
    '11:31 error wrong-code: in line 1 of the code: "if row" needs a matching "end"',
  ],
  [
    'wrong-challenge',
    'teaches: something',
    'challenge: {goal: Mend it., solution: {}}',
    '3:39 error wrong-challenge: a challenge without "break" needs "schema" or "code" in its solution, and no "moves"',
  ],
];

describe('each error is reported at its position', () => {
  test.each(cases)('%s: %j -> %j', (_, from, to, said) => {
    expect(right).toContain(from);
    expect(diagnose(right.replace(from, to))).toEqual([`x.yaml:${said}`]);
  });

  test.each(['', '# nothing\n', '---\n', '\ufeff'])('empty: %j', (text) => {
    expect(diagnose(text)).toEqual(['x.yaml:1:1 error empty: the file contains no scenario; it needs at least an id']);
  });

  test('every error has a test case, here or among the common step errors', () => {
    const inSteps = stepMistakes.map(([, said]) => said.split(/ error |:/)[2]);
    const said = new Set([...cases.map(([code]) => code), ...inSteps, 'empty', ...SERVICE_CODES]);
    expect(ERROR_CODES.filter((code) => !said.has(code))).toEqual([]);
  });
});

test('all errors in a file are reported together, in source order and once each', () => {
  const text = right
    .replace('partitions: 2', 'partitions: two')
    .replace('produce: e1', 'produce: e9')
    .replace('history.inbox', 'history.x')
    .replace('end:\n', 'branches:\n  one: {steps: []}\n  two: {steps: []}\nend:\n');
  expect(diagnose(text).map((line) => line.split(' ').slice(0, 3))).toEqual([
    ['x.yaml:5:26', 'error', 'wrong-value:'],
    ['x.yaml:14:26', 'error', 'unknown-name:'],
    ['x.yaml:23:12', 'error', 'unknown-name:'],
  ]);
});

test('a frame shows the line with a caret under the position, and tabs and control characters as spaces', () => {
  const text = right.replace('program: history', 'program: "a\\tb", \u0007x: 1');
  const loaded = loadScenario(text);
  expect(loaded.kind === 'diagnostics' && renderDiagnostics('x.yaml', text, loaded.diagnostics, 'en')).toBe(
    `x.yaml:11:16 error wrong-value: expected a name of at most 100 letters, digits, ".", "_" and "-"; found "a\\u{9}b"
 11 |   p: {program: "a\\tb",  x: 1, group: g, database: history}
    |                ^^^^^^

x.yaml:11:24 error unknown-key: unknown key "\\u{7}x"; available: program, variant, database, expected-errors, group, partitions, subscribe, discover-partitions, consumer, keeps-offsets, topic, producer, on-unknown, strategy, batch, interval, mark, event-id, publishes, mark-after, gap-timeout, start-after-seq, start-after-time, write, remembers, code, instances, running
 11 |   p: {program: "a\\tb",  x: 1, group: g, database: history}
    |                        ^^

More about it, with examples: inbox-sim explain wrong-value
`,
  );
});

test.each([
  [
    'outside',
    "it is outside the project (the nearest folder with .git, else with package.json, else the scenario's); use a relative path inside it",
  ],
  ['missing', 'no such file next to the scenario; check the name'],
  ['unreadable', 'it is not readable; check that it is a file and that you have read permission'],
  ['too-large', 'it is larger than 2 MiB; remove what the scenario does not need'],
  ['not-text', 'it is not UTF-8 or UTF-16 text; save it as UTF-8'],
] as const)('a schema file that is %s is reported as such', (problem, said) => {
  const text = right.replace('schema: history', 'schema: ./mine.sql');
  const loaded = loadScenario(text, () => ({ problem }));
  const [line] = renderDiagnostics('x.yaml', text, loaded.kind === 'diagnostics' ? loaded.diagnostics : [], 'en').split(
    '\n',
  );
  expect(line).toBe(`x.yaml:4:31 error schema-file: cannot use ./mine.sql: ${said}`);
});

describe('how values are read', () => {
  const payloadOf = (value: string) => {
    const loaded = loadScenario(right.replace('value: {event_id: e1}', `value: ${value}`));
    return loaded.kind === 'scenario' ? loaded.scenario.events[0]?.value : loaded.diagnostics;
  };
  test.each([
    ['{a: 1, b: 1.5, c: true, d: null}', '{"a":1,"b":1.5,"c":true,"d":null}'],
    [
      '{a: 0900, b: 1e3, c: yes, d: 2026-10-03T08:00:00Z, e: 900}',
      '{"a":"0900","b":"1e3","c":"yes","d":"2026-10-03T08:00:00Z","e":900}',
    ],
    ['{a: "1", b: [1, x, {c: ~}]}', '{"a":"1","b":[1,"x",{"c":null}]}'],
    ['plain text', 'plain text'],
    ['~', null],
    ['""', ''],
    ['{__proto__: 1, constructor: x}', '{"__proto__":1,"constructor":"x"}'],
  ])('a value %s is %s', (value, expected) => {
    expect(payloadOf(value)).toEqual(expected);
  });

  test('CRLF and a byte order mark change nothing, not even the hash', () => {
    expect(loadScenario(`\ufeff${right.replaceAll('\n', '\r\n')}`)).toEqual(loadScenario(right));
  });

  test('an alias without an anchor is reported at its position', () => {
    const text = right.replace('teaches: something', 'teaches: &a something').replace('key: k', 'key: *b');
    expect(diagnose(text)).toEqual([
      'x.yaml:7:23 error yaml-syntax: invalid YAML: an alias ("*name") needs an anchor ("&name") earlier in the same file; quote a string that starts with "*" or "&"',
    ]);
  });
});

describe('follow-up errors are not reported', () => {
  const after = (from: string, to: string) => diagnose(actors.replace(from, to));
  const actors = `id: right
title: T
teaches: X
databases: {shop: {schema: "CREATE TABLE orders (id text PRIMARY KEY)"}}
topics: {t: {partitions: 2}}
events: {e1: {topic: t, value: {event_id: e1}}}
groups: {g: {topic: t, reset: earliest}}
actors:
  C1: {database: shop, group: g}
invariants: [drained]
steps:
  - publisher: {produce: e1}
  - C1: fetch
    as: poll
  - C1: INSERT INTO orders VALUES (\${poll.first.key})
    as: made
  - C1: SELECT \${made.first.id}
end:
  offsets: {g: {t: {0: 1}}}
  violates: [drained]
`;

  test.each([
    ['topics: {t: {partitions: 2}}', 'topics: {t: {partitions: two}}'],
    ['{topic: t, reset: earliest}', '{topic: t, reset: erliest}'],
    ['{topic: t, reset: earliest}', '{topc: t, reset: earliest}'],
    ['{database: shop, group: g}', '{datbase: shop, group: g}'],
    ['{database: shop, group: g}', '{database: shop, group: [g]}'],
    ['{database: shop, group: g}', '{database: shp, group: g}'],
    ['actors:', 'actrs:'],
    ['invariants:', 'invarients:'],
    ['topics:', 'topcs:'],
    ['C1: fetch', 'C1: *poll'],
    ['C1: fetch', 'C11: fetch'],
    ['C1: fetch', 'C1: {fetch: many}'],
    ['INSERT', 'LISTEN x; INSERT'],
  ])('%j %j', (from, to) => {
    expect(diagnose(actors)).toEqual([]);
    expect(after(from, to)).toHaveLength(1);
  });
});

describe('a replica', () => {
  const diagnosticsOf = (databases: string, rest = 'steps:\n  - say: x') =>
    diagnose(`id: r\ntitle: t\nteaches: t\ndatabases:\n${databases}\n${rest}\n`)
      .filter((line) => line.includes(' error '))
      .map((line) => line.replace('x.yaml:', ''));
  const primary = "  d: {schema: 'CREATE TABLE t (a int)'}";

  test.each([
    ['r: {replica-of: e, lag: 1s}', '6:19 error unknown-name: there is no database "e"; available: d'],
    [
      'r: {replica-of: r, lag: 1s}',
      '6:19 error wrong-value: expected the name of another database: a database cannot replicate itself; found "r"',
    ],
    [
      'r: {replica-of: d, lag: 1s, schema: history}',
      '6:39 error wrong-value: expected only "lag" with "replica-of": a replica gets its schema and rows from the primary',
    ],
    [
      'r: {replica-of: d, lag: 1s, rows: {t: [[1]]}}',
      '6:38 error wrong-value: expected only "lag" with "replica-of": a replica gets its schema and rows from the primary',
    ],
    ['r: {replica-of: d}', '6:19 error missing-key: "lag" is required here; add it'],
    ['r: {replica-of: d, lag: 0s}', '6:27 error wrong-value: expected a lag above 0, such as 500ms, or manual'],
    [
      'r: {replica-of: d, lag: soon}',
      '6:27 error wrong-value: expected a duration such as 500ms, 2s, 10m, 3h or 8d, or manual; found "soon"',
    ],
    ["r: {schema: 'CREATE TABLE t (a int)', lag: 1s}", '6:46 error wrong-value: expected "lag" only with "replica-of"'],
    ['r: {}', '6:3 error missing-key: "schema" or "replica-of" is required here; add it'],
  ])('%s', (replica, expected) => {
    expect(diagnosticsOf(`${primary}\n  ${replica}`)).toEqual([expected]);
  });

  test('of a replica is rejected', () => {
    expect(diagnosticsOf(`  s: {replica-of: r, lag: 1s}\n  r: {replica-of: d, lag: manual}\n${primary}`)).toEqual([
      '5:19 error wrong-value: expected a primary database: cascading replication is not simulated; found "r"',
    ]);
  });

  test('is required by "replay" and "lsn"', () => {
    const steps = (step: string) =>
      diagnosticsOf(`${primary}\n  r: {replica-of: d, lag: manual}\n  e: {schema: history}`, `steps:\n  - ${step}`);
    expect(steps('replay: d')).toEqual(['9:13 error unknown-name: there is no replica "d"; available: r']);
    expect(steps('check: {lsn: {e: 0/1}}')).toEqual([
      '9:19 error wrong-value: expected a replica or its primary: other databases have no simulated LSN; found "e"',
    ]);
    expect(steps('check: {lsn: {d: 1}}')).toEqual(['9:22 error wrong-value: expected an LSN such as 0/2; found "1"']);
    expect(steps('replay: r\n    reads: x')).toEqual([
      '10:5 error modifier-not-here: "reads" does not apply to replay; remove it or move it to the right step',
    ]);
  });
});
