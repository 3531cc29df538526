// External handlers on custom scenarios: other schemas, other event formats, a dead-letter topic.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { adaptExample } from '../../../../../src/common/text/shell.ts';
import { quoteForPosix } from '../../../../../src/common/text/visible.ts';
import { cli, inFolder } from '../../../../support/cli.ts';
import { withSlowRows } from '../../../../support/slow.ts';

const script = fileURLToPath(new URL('../../../../support/programs/history.mjs', import.meta.url));
const history = [process.execPath, script].map(quoteForPosix).join(' ');
const answering = (...lines: string[]) =>
  `while read record; do ${lines.map((line) => `echo "${line}";`).join(' ')} done`;

const event = '{event_id: e1, ticket_id: t, from_status: a, to_status: b, changed_at: "2026-10-03T08:00:00Z"}';
const tables =
  `CREATE TABLE inbox (event_id text PRIMARY KEY); CREATE TABLE history_events (id uuid DEFAULT gen_random_uuid(),
  event_id text, ticket_id text, from_status text, to_status text, changed_at timestamptz)`.replace('\n', '');
const database = (sql: string) => `{schema: "${sql}", roles: {marker: inbox, effect: history_events}}`;

function homework({ schema = '{schema: history}', value = event, group = '', invariants = 'drained, no-lost-event' }) {
  return `id: homework
databases: {db: ${schema}}
topics: {t: {partitions: 1, records: [{value: ${value}}]}, dlq: {partitions: 1}}
groups: {g: {topic: t, reset: earliest${group}}}
processes: {p: {program: history, group: g, database: db}}
invariants: [${invariants}]
steps: [{run: p}]
`;
}

/** The exit code, and the report on one line. */
function play(text: string, ...args: string[]): Promise<[code: number | null, report: string]> {
  return inFolder(async (cwd) => {
    writeFileSync(join(cwd, 'my lesson.yaml'), text);
    const { code, out } = await cli(args, { cwd });
    return [code, out.replace(/\s+/g, ' ')];
  });
}

test('check grades on a folder, and compares only the columns that the built-in variant fills', async () => {
  const text = homework({ schema: database(tables) });
  expect(await play(text, 'check', history, '.')).toEqual([0, expect.stringMatching(/^✓ homework Passed 1 of 1 /)]);
});

withSlowRows(test, { except: ['run'] }).each([
  ['check', `${history} swapped-statuses`, 'my lesson.yaml'],
  ['run', 'my lesson.yaml', '--program', `${history} swapped-statuses`],
  ['test', 'my lesson.yaml', '--program', `${history} swapped-statuses`],
  ['explore', 'my lesson.yaml', '--quick', '--max-faults', '0', '--program', `${history} swapped-statuses`],
])('%s shows the incorrect row next to the expected row', async (...args) => {
  const both =
    args[0] === 'check'
      ? new RegExp(`- from_status "a" \\+ from_status "b".* run ${adaptExample("'my lesson.yaml'")}`)
      : /"b", "a".*"a", "b"/;
  expect(await play(homework({}), ...args)).toEqual([1, expect.stringMatching(both)]);
});

const otherSchema = homework({ schema: database(tables.replace('to_status', 'status')) });

withSlowRows(test, { except: ['check'] }).each([
  ['check', answering('unknown: todo'), 'my lesson.yaml'],
  ['run', 'my lesson.yaml', '--program', answering('unknown: todo')],
  ['test', 'my lesson.yaml', '--program', answering('unknown: todo')],
  ['explore', 'my lesson.yaml', '--quick', '--faults', 'error', '--program', answering('unknown: todo')],
])(
  '%s ignores no violations if the built-in variant cannot run, and reports this',
  { tags: 'posix' },
  async (...args) => {
    expect(await play(otherSchema, ...args)).toEqual([1, expect.stringContaining('the invariants were checked')]);
  },
);

test('check gives no verdict if no invariant applies to the handler', async () => {
  const text = homework({ invariants: '' }).replace('invariants: []', 'end: {offsets: {g: {t: {0: 1}}}}');
  expect(await play(text, 'check', history, '.')).toEqual([3, expect.stringContaining('Your handler was not checked')]);
});

const parks = ', dead-letter: dlq';

test.each([
  ['parks an invalid record', '"{cut"', parks, ['rejected: $DEAD_LETTER_TOPIC'], 0, 'rejects the record: dlq'],
  ['fails for a valid record', event, parks, ['rejected: no'], 1, 'A valid record rejected'],
  ['is a log line before another answer', '"{cut"', parks, ['rejected: no', 'unknown: bad'], 0, 'unknown: bad'],
  ['is no answer without a dead-letter topic', '"{cut"', '', ['rejected: no'], 1, 'which is no answer here'],
])('rejected %s', { tags: 'posix' }, async (_, value, group, lines, code, text) => {
  const args = ['run', 'my lesson.yaml', '--program', answering(...lines), '--program-timeout', '1s'];
  expect(await play(homework({ value, group, invariants: 'drained' }), ...args)).toEqual([
    code,
    expect.stringContaining(text),
  ]);
});

test('a handler receives the headers if the event id is in a header', { tags: 'posix' }, async () => {
  const text = homework({ value: '{}, headers: [{ce_id: e1}]' }).replace(
    't: {partitions',
    't: {event-id: header.ce_id, partitions',
  );
  const [, report] = await play(text, 'run', 'my lesson.yaml', '--program', answering('unknown: $record'));
  expect(report).toContain('"key":null,"headers":{"ce_id":"e1"},');
});

test('a handler that floods its log still times out', { tags: 'posix' }, async () => {
  const args = ['check', 'exec yes >&2', 'my lesson.yaml', '--program-timeout', '300ms'];
  expect(await play(homework({}), ...args)).toEqual([1, expect.stringContaining('did not answer within 300ms')]);
});
