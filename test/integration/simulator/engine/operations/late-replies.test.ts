import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { PgliteServer } from '../../../../../src/servers/postgres/pglite/pglite-server.ts';
import { play, smallWorld } from '../../../../support/play.ts';
import { openServer } from '../../../../support/server.ts';
import { actions, actorWorld, finalStores, unmet } from '../../../../support/story.ts';

let server: PgliteServer;
beforeAll(() => {
  server = openServer();
});
afterAll(() => server.close());

describe('a step that resumes after a late reply', () => {
  const steps = `
  - A: {produce: {topic: t, partition: 0, value: {event_id: e1, id: 1}}}
  - A: {produce: {topic: t, partition: 0, value: {event_id: e2}}}
  - A: {fetch: 2}
    as: batch
  - A: INSERT INTO notes VALUES (\${each.value.id}, 'x')
    each: batch
    fault: {delay: then}
    expect: {count: 55}
  - B: INSERT INTO notes VALUES (9, 'b')
    fault: {delay: then}
    expect: {count: 1}
  - B: SELECT 1
    label: then
    expect: {count: 7}`;

  test('and lacks a value does not affect the other steps', async () => {
    const run = await play(server, actorWorld(steps, { actors: '  B: {database: db}' }));
    expect({
      actions: actions(run.trace).slice(5),
      unmet: unmet(run.trace),
      end: finalStores(run)['db.notes'],
    }).toEqual({
      actions: [
        'A sql ok/done late INSERT 0 1',
        `skipped: no-value \${each.value.id}`,
        'B sql ok/done late INSERT 0 1',
        'B sql ok/done SELECT 1 [["1"]]',
      ],
      unmet: ['count: expected 55, found 1', 'count: expected 7, found 1'],
      end: [
        ['1', 'x'],
        ['9', 'b'],
      ],
    });
    expect(run.trace.find(({ kind }) => kind === 'step-skipped')).toMatchObject({ of: { step: 4 } });
  });
});

test('custom invariants are queried after the reply arrives', async () => {
  const rest = 'invariants: [{name: none, sql: SELECT id FROM notes, database: db, message: m}]';
  const steps = `
  - A: INSERT INTO notes VALUES (1, 'x')
    fault: {delay: then}
    expect: {violates: [none]}
  - say: now
    label: then
end: {violates: [none]}`;
  expect(unmet((await play(server, actorWorld(steps, { rest }))).trace)).toEqual([]);
});

describe('a frozen participant', () => {
  /** Every event with its step number, and the unmet expectations. */
  async function summaryOf(text: string) {
    const run = await play(server, text);
    let step = 0;
    const lines = run.trace.flatMap((event) => {
      if (event.kind === 'step-began') step = event.step;
      return actions([event]).map((action) => `${step} ${action}`);
    });
    return { lines, unmet: unmet(run.trace), verdict: run.verdict };
  }

  const insert = (fault: string) => `  - A: INSERT INTO notes VALUES (1, 'x') RETURNING id
    as: got
    fault: {${fault}: now}
    expect: {count: 1}
  - freeze: A
  - check: {tables: {db.notes: []}}
    label: now
`;
  const came = `  - A: SELECT \${got.id}::int\n    expect: {rows: [[1]]}`;

  test('gets the reply when it thaws, and not before', async () => {
    expect(await summaryOf(actorWorld(`${insert('delay')}  - thaw: A\n${came}`))).toEqual({
      lines: [
        '1 A sql waiting/pending',
        '3 A sql waiting/done late',
        '4 A sql ok/done late INSERT 0 1 [["1"]]',
        '5 A sql ok/done SELECT 1 [["1"]]',
      ],
      unmet: ['db.notes: expected nothing, found ["1","x"]'],
      verdict: 'not-as-expected',
    });
    expect((await summaryOf(actorWorld(`${insert('late-reply')}  - thaw: A\n${came}`))).lines).toEqual([
      '1 A sql waiting/done',
      '4 A sql ok/done late INSERT 0 1 [["1"]]',
      '5 A sql ok/done SELECT 1 [["1"]]',
    ]);
  });

  test('never sees the reply if it crashes first', async () => {
    expect((await summaryOf(actorWorld(`${insert('delay')}  - crash: A`))).lines).toEqual([
      '1 A sql waiting/pending',
      '3 A sql waiting/done late',
      '4 A sql crashed/done late',
    ]);
  });

  test('that is never unfrozen has its step checked against what it saw', async () => {
    const { lines, unmet: missed } = await summaryOf(
      actorWorld(`${insert('late-reply').replace('count: 1', 'client: waiting')}  - say: over`),
    );
    expect(lines).toEqual(['1 A sql waiting/done']);
    expect(missed).toEqual(['db.notes: expected nothing, found ["1","x"]']);
  });

  test('resumes its unit of work, if it is a process', async () => {
    const steps = `  - publisher: {produce: e1}
  - run: p
    fault: {tryInbox: {delay: now}}
    expect: {outcome: applied}
  - freeze: p
  - run: p
    label: now
  - thaw: p`;
    expect(await summaryOf(smallWorld(steps))).toEqual({
      lines: [
        '1 publisher produce ok/done t-0@0 e1',
        '2 p fetch ok/done t-0@0 e1',
        '2 p begin ok/done BEGIN',
        '2 p tryInbox waiting/pending',
        '4 p tryInbox waiting/done late',
        '4 skipped: frozen p',
        '5 p tryInbox ok/done late INSERT 0 1 [["e1"]]',
        '5 p saveHistory ok/done INSERT 0 1',
        '5 p commit ok/done COMMIT',
        '5 p concludes applied t-0@0 e1',
        '5 p commit-offset ok/done 0: 1',
      ],
      unmet: [],
      verdict: 'inconclusive',
    });
  });
});
