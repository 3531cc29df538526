import { afterAll, beforeAll, expect, test } from 'vitest';
import { createSeededChooser } from '../../src/choices/seeded.js';
import type { FreeRun } from '../../src/explore/free-run/free-run.js';
import { exploreStateless, type StatelessOptions } from '../../src/explore/stateless/explore-stateless.js';
import { setupWithPrograms } from '../../src/explore/stateless/program-setup.js';
import { StatelessSearch } from '../../src/explore/stateless/stateless-search.js';
import type { FaultKind } from '../../src/model/fault.js';
import type { DatabaseServer } from '../../src/postgres/ports.js';
import { renderExplorationMarkdown } from '../../src/report/explore/markdown.js';
import { verdictOf } from '../../src/report/explore/summary.js';
import { renderExploration } from '../../src/report/explore/text.js';
import { eventsOf } from '../../src/trace/steps.js';
import { historyWorld } from '../support/explore.js';
import { type FakeHandler, fakeProgram, inboxHandler, saveHistory, tryInbox } from '../support/fake-program.js';
import { scenarioOf } from '../support/play.js';
import { openServer } from '../support/server.js';

let server: DatabaseServer;
beforeAll(() => {
  server = openServer();
});
afterAll(() => server.close());

const source = historyWorld([0]);
const base = { source, scenario: scenarioOf(source), branch: null, variant: null, processes: 1 };
const boundOf = (...faults: FaultKind[]) => ({ faults, maxFaults: 1, crashes: 1 });

async function explored(handler: FakeHandler, options: Partial<StatelessOptions> = {}, changes = {}) {
  const program = fakeProgram(handler);
  const defaults = { bound: boundOf('lost-reply'), programs: new Map([['p', program]]), shouldStop: () => false };
  const exploration = await exploreStateless({ ...base, ...changes }, server, { ...defaults, ...options });
  expect(program.kills).toBe(program.starts);
  const named = [{ name: 'fake', exploration, replay: null }];
  const text = renderExploration(named, { columns: 300, color: 0, lang: 'en' });
  return { ...exploration, text, markdown: renderExplorationMarkdown(named, 'en') };
}

test('the reduction shows a program every sequence of replies that playing all orders shows', async () => {
  const program = fakeProgram(async (_, { query }) => {
    await query('SELECT count(*) FROM inbox');
    await query("INSERT INTO inbox VALUES ('e0')");
    return 'applied';
  });
  const setup = setupWithPrograms({ ...base, processes: 2 }, new Map([['p', program]]));
  const collect = (ends: Set<string>) => (run: FreeRun) => {
    const sent = eventsOf(run.world.recorder.events, 'operation').toSorted((one, other) =>
      one.actor.localeCompare(other.actor),
    );
    ends.add(JSON.stringify(sent.map(({ actor, result, error }) => [actor, result, error])));
  };
  const [allEnds, reducedEnds] = [new Set<string>(), new Set<string>()];
  const prefixes: number[][] = [[]];
  for (const prefix of prefixes) {
    const taken: number[] = [];
    const choose = async (_: string, moves: readonly unknown[]) => {
      const known = prefix[taken.length];
      for (let other = 1; known === undefined && other < moves.length; other++) prefixes.push([...taken, other]);
      taken.push(known ?? 0);
      return known ?? 0;
    };
    await new StatelessSearch(setup, server, {
      bound: boundOf(),
      chooser: { choose },
      onEnd: collect(allEnds),
    }).playNext();
  }
  const reduced = new StatelessSearch(setup, server, { bound: boundOf(), onEnd: collect(reducedEnds) });
  while (await reduced.playNext());
  expect(reducedEnds).toEqual(allEnds);
  expect(reduced.played).toBeLessThan(prefixes.length / 2);
});

test('the first schedule of two processes finds SELECT, then INSERT', async () => {
  const handler: FakeHandler = async (record, { query }) => {
    if ((await query("SELECT * FROM inbox WHERE event_id = 'e0'")).rows.length > 0) return 'already-applied';
    await query('BEGIN');
    try {
      await query("INSERT INTO inbox VALUES ('e0')");
      await saveHistory(query, record);
      return 'applied';
    } finally {
      await query('COMMIT');
    }
  };
  const tables =
    'CREATE TABLE inbox (event_id text); CREATE TABLE history_events (event_id text, a text, b text, c text, d text)';
  const roles = '{marker: inbox, effect: history_events}';
  const keyless = source.replace('schema: history', `schema: "${tables}", roles: ${roles}`);
  const changes = { source: keyless, scenario: scenarioOf(keyless), processes: 2 };
  const found = await explored(handler, { shouldStop: ({ played }) => played >= 1 }, changes);
  expect([verdictOf(found), found.counterexample?.faults]).toEqual(['not-as-expected', 0]);
  expect(found.text).toContain('SELECT, then INSERT');
});

test('changing values do not stop the search, and each operation meets the fault', async () => {
  let time = 0;
  const found = await explored(async (record, context) => {
    await context.query(`SELECT ${++time}, $1::int FROM inbox WHERE event_id = 'e0'`, String(time));
    return inboxHandler(record, context);
  });
  expect([found.complete, found.played, verdictOf(found)]).toEqual([true, 8, 'as-expected']);
  expect(found.callSites.map(({ operation, verdict }) => [operation, verdict])).toEqual(
    ['fetch', 'sql', 'begin', 'tryInbox', 'saveHistory', 'commit', 'commit-offset'].map((name) => [name, 'held']),
  );
  expect(found.text).toContain('The values in "SELECT ?, $1::int FROM inbox WHERE event_id = ?" differ between runs.');
});

/** No consumer can survive every order here: a cleaner deletes the marker, and the history table has no key. */
function withCleaner() {
  const tables =
    'CREATE TABLE inbox (event_id text PRIMARY KEY); CREATE TABLE history_events (event_id text, ticket_id text, from_status text, to_status text, changed_at text)';
  const text = `${source}  - cleaner: DELETE FROM inbox\nactors: {cleaner: {database: history}}\n`
    .replace('schema: history', `schema: "${tables}", roles: {marker: inbox, effect: history_events}`)
    .replace(/invariants: .*/, 'invariants: [one-row-per-event]');
  return { source: text, scenario: scenarioOf(text) };
}

const correctHandlers: Record<string, FakeHandler> = {
  'an extra statement': async (record, context) => {
    await context.query('SELECT count(*) FROM history_events');
    return inboxHandler(record, context);
  },
  'one statement without BEGIN': async (_, { query }) => {
    const marker = "INSERT INTO inbox VALUES ('e0') ON CONFLICT DO NOTHING RETURNING event_id";
    const { rows } = await query(`WITH new AS (${marker}) INSERT INTO history_events SELECT * FROM new RETURNING 1`);
    return rows.length > 0 ? 'applied' : 'already-applied';
  },
};

test.each(Object.entries(correctHandlers))('a program with %s passes where inbox breaks too', async (_, handler) => {
  const found = await explored(handler, {}, withCleaner());
  expect([verdictOf(found), found.complete, found.counterexample]).toEqual(['as-expected', true, null]);
  expect(found.callSites.filter(({ verdict }) => verdict !== 'held')).toEqual([]);
  expect(found.text).toMatch(/Your program passes.*Not counted: one-row-per-event/);
});

test('a program fails if inbox violates the same invariant only under other schedules', async () => {
  const ignoresMarker: FakeHandler = async (record, { query }) => {
    await query('BEGIN');
    await tryInbox(query, record);
    await saveHistory(query, record);
    await query('COMMIT');
    return 'applied';
  };
  const found = await explored(ignoresMarker, {}, withCleaner());
  expect([verdictOf(found), found.counterexample?.violated]).toEqual(['not-as-expected', ['one-row-per-event']]);
  expect(found.counterexample?.text).not.toContain('DELETE');
  expect(found.text).toContain('Your program breaks.');
});

test('says where two runs parted', async () => {
  let calls = 0;
  const found = await explored(async (record, context) => {
    if (++calls === 3) await context.query("SELECT 'e0' FROM inbox");
    return inboxHandler(record, context);
  });
  expect([found.complete, verdictOf(found)]).toEqual([false, 'inconclusive']);
  expect(found.text).toContain(
    'operations of p: fetch. One continued with "BEGIN", the other with "SELECT ? FROM inbox".',
  );
});

test('says what the budget left out', async () => {
  const { text } = await explored(inboxHandler, { shouldStop: ({ played }) => played >= 3 });
  expect(text).toMatch(/begin +ok\?\n +tryInbox +\?\n/);
  expect(text).toContain('left out: 0 without faults and 4 with faults');
});

test('samples random schedules', async () => {
  const found = await explored(inboxHandler, {
    chooser: createSeededChooser(1),
    shouldStop: ({ played }) => played >= 3,
  });
  expect([found.played, found.complete, found.stateless?.queued, verdictOf(found)]).toEqual([
    3,
    false,
    null,
    'as-expected',
  ]);
});

test('stops at once if the program cannot run, and shows its log', async () => {
  const found = await explored(async (_, { log }) => {
    log.push('no such module');
    return { kind: 'exited', code: 1, signal: null };
  });
  expect([found.played, found.ends, verdictOf(found)]).toEqual([
    1,
    [{ violated: ['program-failed'], count: 1n }],
    'not-as-expected',
  ]);
  for (const report of [found.text, found.markdown]) expect(report).toContain('no such module');
});
