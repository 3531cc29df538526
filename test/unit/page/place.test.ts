import { expect, test } from 'vitest';
import { messageLegs } from '../../../src/page/diagram/legs.ts';
import { cellIndex, measureReservedSpace, windowStart } from '../../../src/page/diagram/reserved-space.ts';
import { computeRoute } from '../../../src/page/diagram/route.ts';
import { describeColumns, fitColumns } from '../../../src/page/diagram/table-columns.ts';
import { buildTableLines, selectVisibleLines } from '../../../src/page/diagram/table-lines.ts';
import type { Message, Picture, PictureChange, PictureRowChange } from '../../../src/simulator/picture/picture.ts';
import { getOrAddTable, sceneAt } from '../../../src/simulator/picture/scene.ts';
import { classifyLegs as timelineLegsOf } from '../../../src/simulator/report/timeline/legs.ts';

const text = { en: '', ru: '' };
const log = { topic: 'orders', partition: 0 };

function pictureOf(initial: PictureChange[], ...moments: PictureChange[][]): Picture {
  return {
    title: text,
    branchTitle: null,
    variantSummary: null,
    cast: [],
    initial,
    steps: [],
    moments: moments.map((changes) => ({ step: 1, actor: null, label: text, text, changes })),
    end: { summary: text, invariants: [], problems: [], teaches: null, next: [] },
  };
}

function row(before: string | null, after: string | null): PictureChange & PictureRowChange {
  let change: 'update' | 'delete' | 'insert' | 'truncate' = 'truncate';
  if (before) change = after ? 'update' : 'delete';
  else if (after) change = 'insert';
  return {
    kind: 'row',
    database: 'db',
    table: 't',
    change,
    before: before ? [before] : null,
    after: after ? [after] : null,
  };
}

function shownRows(picture: Picture): string[] {
  return [null, ...picture.moments].map((_, at) => {
    const scene = sceneAt(picture, at);
    const lines = selectVisibleLines(buildTableLines(scene, getOrAddTable(scene, 'db', 't')));
    return lines.map(({ session, sign, values }) => [session, sign, ...values].join('')).join(' ');
  });
}

const inserts = (values: string) => [...values].map((value) => row(null, value));
const records = (length: number) =>
  Array.from({ length }, (_, offset): PictureChange => ({ kind: 'record', ...log, offset, key: null, event: null }));

test('a row keeps its position and is highlighted only at the moment when it changes', () => {
  const picture = pictureOf(inserts('aab'), [row('a', null), row('b', 'c'), row(null, 'd')], [], [row(null, null)], []);
  expect(shownRows(picture)).toEqual(['a a b', '-a a ~c +d', 'a c d', '-a -c -d', '']);
});

test('uncommitted rows appear under their session, and the table reserves space for them', () => {
  const open = (session: string, rows: PictureRowChange[] | null): PictureChange => ({
    kind: 'transaction',
    database: 'db',
    session,
    rows,
  });
  const picture = pictureOf(
    inserts('a'),
    [open('S', [row(null, 'b'), row('b', 'c')]), open('T', [row('a', null)])],
    [open('S', null), row(null, 'b'), row('b', 'c')],
    [open('T', null)],
  );
  expect(shownRows(picture)).toEqual(['a', 'a S+c T-a', 'a +c T-a', 'a c']);
  expect(measureReservedSpace(picture).tables.map(({ height }) => height)).toEqual([5]);
});

test('a long table shows the rows around its last change', () => {
  expect(shownRows(pictureOf(inserts('abcdefghijkl'), [row('b', 'x')], []))).toEqual([
    'g h i j k l',
    'a ~x c d e f',
    'a x c d e f',
  ]);
});

test('a narrow table keeps the event and the updated column', () => {
  const columns = describeColumns(['seq', 'event_id', 'ticket', 'sent'], [['1', 'e1', 't1', null]], new Set([3]));
  expect(fitColumns(columns, 110).map(({ name }) => name)).toEqual(['event_id', 'sent']);
});

test('UUIDs that differ only at the end look different in a table', () => {
  const ids = [1, 2].map((last) => `00000000-0000-4000-8000-00000000000${last}`);
  const [column] = describeColumns(
    ['id'],
    ids.map((id) => [id]),
    new Set(),
  );
  expect(ids.map((id) => column?.shorten(id))).toEqual(['0000…0001', '0000…0002']);
});

test('a long log shows the records around the offset pointer that moved', () => {
  const picture = pictureOf(records(20), [{ kind: 'position', ...log, consumer: 'C1', offset: 7 }]);
  const [room] = measureReservedSpace(picture).logs;
  expect(
    [0, 1].flatMap((at) => sceneAt(picture, at).partitions.map((partition) => room && windowStart(partition, room, 4))),
  ).toEqual([17, 5]);
});

test('a gap in a log takes one cell, and an offset pointer inside the gap points to that cell', () => {
  const record = (offset: number): PictureChange => ({ kind: 'record', ...log, offset, key: null, event: null });
  const picture = pictureOf([record(3), record(4)], [record(1e9), { kind: 'log-end', ...log, offset: 1e9 + 5 }]);
  const [room] = measureReservedSpace(picture).logs;
  expect(room?.cells).toEqual([0, 3, 4, 5, 1e9, 1e9 + 1, 1e9 + 5]);
  expect([2, 4, 700, 1e9, 1e9 + 5, 1e9 + 6].map((offset) => room && cellIndex(room, offset))).toEqual([
    0, 2, 3, 4, 6, 7,
  ]);
});

test('a log loses records at both ends', () => {
  const picture = pictureOf(records(4), [
    { kind: 'log-start', ...log, offset: 1 },
    { kind: 'log-end', ...log, offset: 2 },
  ]);
  expect(sceneAt(picture, 1).partitions).toMatchObject([{ start: 1, end: 2, records: [{ offset: 1 }] }]);
});

test.each([
  ['ok', 'done', null, 'arrived', 'arrived'],
  ['ok', 'nothing', 'lost-request', 'lost', 'none'],
  ['error', 'refused', 'error', 'arrived', 'arrived'],
  ['no-reply', 'done', 'lost-reply', 'arrived', 'lost'],
  ['no-reply', 'nothing', 'lost-request', 'lost', 'none'],
  ['crashed', 'nothing', 'crash-before', 'none', 'none'],
  ['waiting', 'pending', 'delay', 'hanging', 'none'],
  ['waiting', 'blocked', null, 'arrived', 'hanging'],
])('client %s, server %s, fault %s: request %s, reply %s', (client, server, fault, request, reply) => {
  expect(messageLegs({ client, server, fault } as Message)).toEqual({ request, reply });
});

test('a crash after begin-transaction loses no request, because none is sent', () => {
  const message = {
    operation: 'begin-transaction',
    client: 'crashed',
    server: 'nothing',
    fault: 'crash-after',
  } as Message;
  expect([messageLegs(message).request, timelineLegsOf(message, undefined).request]).toEqual(['none', 'unsent']);
});

test('an arrow to a far card passes above its neighbor, and never through a card', () => {
  const card = (left: number, top: number) => ({ left, right: left + 100, top, bottom: 200 });
  const route = (neighborTop: number) => computeRoute(card(0, 100), card(240, 0), [card(120, neighborTop)]).join(' ');
  expect([route(100), route(0)]).toEqual(['82,97 82,88 237,88', '']);
});
