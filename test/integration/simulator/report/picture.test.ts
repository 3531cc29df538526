import { afterAll, expect, test } from 'vitest';
import { assertDefined } from '../../../../src/common/base/assert.ts';
import { readTraceDocument } from '../../../../src/simulator/json-trace/read-document.ts';
import { activeNodes } from '../../../../src/simulator/picture/nodes.ts';
import type { Picture } from '../../../../src/simulator/picture/picture.ts';
import { sceneAt } from '../../../../src/simulator/picture/scene.ts';
import { traceDocument } from '../../../../src/simulator/report/json-trace.ts';
import { runAllBranches } from '../../../../src/simulator/suite/run-all-branches.ts';
import { bundledText } from '../../../support/bundled.ts';
import { expectPicturesToFit } from '../../../support/picture.ts';
import { loadValidScenario, play, smallWorld } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

async function pictureOf(text: string, variant?: string): Promise<Picture> {
  const scenario = loadValidScenario(text);
  const runs = await runAllBranches(scenario, server, { variant, withPicture: true });
  const document = traceDocument({
    scenario,
    runs,
    options: { target: scenario.id, variant: variant ?? null, lang: 'en' },
  });
  expectPicturesToFit(document);
  expect(readTraceDocument(JSON.stringify(document))).not.toHaveProperty('problem');
  return assertDefined(document.picture, 'a picture');
}

/** Each moment with the state after it. */
function transcript(picture: Picture): string[] {
  return picture.moments.flatMap(({ text, message, notes = [] }, index) => {
    const { transactions, tables, states, partitions } = sceneAt(picture, index + 1);
    const state = [
      `${states.get('p')} at ${partitions[0]?.positions.get('p')?.offset ?? '-'}`,
      `${tables.flatMap(({ rows }) => rows).length} committed`,
      ...transactions.map(({ session, rows }) => `${rows.length} open in ${session}`),
    ];
    const views = message ? [`  ${message.clientKnows.en} ${message.differs ? '≠' : '='} ${message.serverHas.en}`] : [];
    return [`${text.en} [${state.join(', ')}]`, ...views, ...notes.map(({ en }) => `  ${en}`)];
  });
}

test('says what each side knows after each kind of fault', async () => {
  const scripts = [
    '{run: p, fault: {commit: lost-reply}}, {restart: p}',
    '{run: p, fault: {tryInbox: crash-after}}',
    '{run: p, fault: {tryInbox: {error: "57014"}}}',
    '{run: p, fault: {commit: {kind: lost-request, noticed: 5s}}}, {restart: p}, {run: p}, {advance: 9s}',
    '{run: p, fault: {commit: {delay: 5s}}}, {freeze: p}, {advance: 5s}, {thaw: p}',
    '{run: p, fault: {commit: {delay: 5s}}}, {crash: p}, {advance: 5s}',
    '{run: p, fault: {commit: {late-reply: 5s}}}, {advance: 5s}',
    '{run: {process: p, until: commit}}, {kill-session: p}, {run: p}',
    '{broker: down}, {w: {produce: e2}}, {run: p, expect: {outcome: applied}}',
  ];
  const lines = [];
  for (const script of scripts) {
    const picture = await pictureOf(smallWorld(`  [{w: {produce: e1}}, ${script}]`));
    lines.push(`# ${script}`, ...transcript(picture).slice(2), '');
  }
  await expect(lines.join('\n')).toMatchFileSnapshot('./transcripts/picture-faults.txt');
});

test('asks a question before the operation that reveals the answer, and suggests what to try', async () => {
  const { moments, end } = await pictureOf(bundledText('commit-lost-in-network'));
  expect(moments.flatMap(({ label, question }) => (question ? [[label.en, question.quiz?.right]] : []))).toEqual([
    ['commit', 2],
    ['tryInbox', 0],
  ]);
  expect(moments.filter(({ say }) => say).map(({ label }) => label.en)).toEqual(['what is stored', 'restart']);
  expect(end.next.map(({ lesson, variant }) => variant ?? lesson)).toEqual([
    'twice-without-a-crash',
    'unknown-advances',
    'commit-never-arrived',
  ]);
});

test("omits the author's texts for another variant", async () => {
  const { intro, moments, end } = await pictureOf(bundledText('commit-lost-in-network'), 'unknown-advances');
  expect([intro, moments.filter(({ question, say }) => question || say), end.teaches]).toEqual([undefined, [], null]);
  expect(
    end.invariants.filter(({ verdict }) => verdict === 'violated').map(({ text, expected }) => [text.en, expected]),
  ).toEqual([['An offset is committed past a record that may be unprocessed.', true]]);
});

test('a data invariant says in words what it checks, whatever its name', async () => {
  const { moments, end } = await pictureOf(`id: data
databases:
  d: { schema: "CREATE TABLE a (id int, n int); CREATE TABLE b (id int, n int); CREATE TABLE c (id int, n int)" }
topics: { t: { partitions: 1 } }
actors: { A: { database: d } }
invariants:
  - copy-matches-source: { name: same, copy: d.b, source: d.a, key: id }
  - once-per-fact: { table: d.c, fact: [id, n] }
  - counter-matches-events: { counter: d.a.n, topic: t, key: id }
groups: { g: { topic: t, reset: earliest } }
steps:
  - A: INSERT INTO a VALUES (1, 0)
  - publisher: { produce: { topic: t, value: { event_id: e, id: 1 } } }
  - A: UPDATE a SET n = 1
  - A: INSERT INTO b SELECT * FROM a
  - A: INSERT INTO c VALUES (1, 1), (1, 1)
`);
  const twice = 'A value of (id, n) occurs in the table d.c more than once.';
  expect(end.invariants.map(({ text }) => text)).toEqual([
    {
      en: 'At the end, the copy d.b matches the newest data in the table d.a.',
      ru: 'В конце копия d.b совпадает с последними данными в таблице d.a.',
    },
    { en: twice, ru: 'Одно из значений (id, n) встречается в таблице d.c несколько раз.' },
    {
      en: 'The counter d.a.n matches the events in the topic t.',
      ru: 'Счётчик d.a.n сходится с событиями в топике t.',
    },
  ]);
  expect(moments.flatMap(({ breaches = [] }) => breaches.map(({ text }) => text.en))).toEqual([twice]);
});

test('a run records sessions only on request, and its trace stays the same', async () => {
  const text = bundledText('concurrent-duplicate');
  const plain = await play(server, text);
  expect(plain).not.toHaveProperty('sessions');
  expect((await play(server, text, { withPicture: true })).trace).toEqual(plain.trace);
});

test('a run that stops in its first statement still shows the database', async () => {
  const picture = await pictureOf(`id: stops
databases: { d: { schema: CREATE TABLE t (id int) } }
actors: { Anna: { database: d } }
steps:
  - Anna: SELECT generate_series(1, 10001)`);
  expect(activeNodes(picture).map(({ id }) => id)).toEqual(['db:d', 'Anna']);
});

test('with acks=0 the producer gets no reply, whatever becomes of the record', async () => {
  const steps = '  [{w: {produce: e1}}, {w: {produce: e2}, fault: {produce: {error: NOT_LEADER_OR_FOLLOWER}}}]';
  const { moments } = await pictureOf(smallWorld(steps, 'actors: {w: {producer: {acks: "0"}}}'));
  expect(moments.map(({ message }) => [message?.oneWay, message?.clientKnows.en, message?.serverHas.en])).toEqual([
    [true, 'Sent, with no ack to confirm it', 'The record is stored'],
    [true, 'Sent, with no ack to confirm it', 'Rejected the request'],
  ]);
});

test.each([
  ['{freeze: p}, {advance: 1min}, {thaw: p}, {run: p}, {advance: 9s}', [true, false]],
  ['{run: {process: p, until: commit}}, {advance: 6min}, {crash: p}', [true, false]],
  ['{crash: p}, {restart: p}, {advance: 1min}', []],
])('only a live consumer is marked as evicted: %s', async (script, expected) => {
  const world = smallWorld(`  [{w: {produce: e1}}, {advance: 9s}, ${script}]`);
  const { moments } = await pictureOf(world.replace('group: g,', 'group: g, subscribe: true,'));
  const changes = moments.flatMap(({ changes }) => changes).filter((change) => change.kind === 'eviction');
  expect(changes.map(({ isEvicted }) => isEvicted)).toEqual(expected);
});

test('a long transaction repeats only its first rows', async () => {
  const insert = (from: number) => `  - w: INSERT INTO inbox SELECT generate_series(${from}, ${from + 29})\n`;
  const { moments } = await pictureOf(
    smallWorld(`  - w: BEGIN\n${[0, 30, 60].map(insert).join('')}  - w: COMMIT`, 'actors: {w: {database: history}}'),
  );
  const open = moments.flatMap(({ changes }) => changes).filter((change) => change.kind === 'transaction');
  expect(open.map(({ rows }) => rows?.length)).toEqual([0, 30, 50, undefined]);
});
