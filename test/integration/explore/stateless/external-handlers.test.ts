import { afterAll, beforeAll, expect, test } from 'vitest';
import type { FaultKind } from '../../../../src/common/model/fault.ts';
import type { FreeRun } from '../../../../src/explore/free-run/free-run.ts';
import { renderExplorationMarkdown } from '../../../../src/explore/report/markdown.ts';
import { renderExploration } from '../../../../src/explore/report/text.ts';
import { evaluateExploration } from '../../../../src/explore/report/verdict.ts';
import { createSeededChooser } from '../../../../src/explore/search/seeded-chooser.ts';
import { exploreStateless, type StatelessOptions } from '../../../../src/explore/stateless/explore-stateless.ts';
import { setupWithPrograms } from '../../../../src/explore/stateless/program-setup.ts';
import { StatelessSearch } from '../../../../src/explore/stateless/stateless-search.ts';
import type { DatabaseServer } from '../../../../src/servers/postgres/database.ts';
import { eventsOf } from '../../../../src/simulator/trace/steps.ts';
import { historyWorld } from '../../../support/explore.ts';
import { type FakeHandler, fakeProgram, inboxHandler, saveHistory, tryInbox } from '../../../support/fake-program.ts';
import { loadValidScenario } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';
import { withSlowRows } from '../../../support/slow.ts';

let server: DatabaseServer;
beforeAll(() => {
  server = openServer();
});
afterAll(() => server.close());

const source = historyWorld([0]);
const base = { source, scenario: loadValidScenario(source), branch: null, variant: null, processes: 1 };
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

test('the reduced search exposes a program to every reply sequence that the exhaustive search does', {
  tags: 'slow',
}, async () => {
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
  const allEnds = new Set<string>();
  const reducedEnds = new Set<string>();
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
    }).runNext();
  }
  const reduced = new StatelessSearch(setup, server, { bound: boundOf(), onEnd: collect(reducedEnds) });
  while (await reduced.runNext());
  expect(reducedEnds).toEqual(allEnds);
  expect(reduced.executedSchedules).toBeLessThan(prefixes.length / 2);
});

test('the first schedule of two processes finds SELECT, then INSERT', { tags: 'slow' }, async () => {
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
  const changes = { source: keyless, scenario: loadValidScenario(keyless), processes: 2 };
  const found = await explored(handler, { shouldStop: ({ executedSchedules }) => executedSchedules >= 1 }, changes);
  expect([evaluateExploration(found), found.counterexample?.faults]).toEqual(['not-as-expected', 0]);
  expect(found.text).toContain('SELECT, then INSERT');
});

test('changing values do not stop the search, and the fault is injected into each operation', async () => {
  let time = 0;
  const found = await explored(async (record, context) => {
    await context.query(`SELECT ${++time}, $1::int FROM inbox WHERE event_id = 'e0'`, String(time));
    return inboxHandler(record, context);
  });
  // One run without faults, seven with one fault, and five in which the failed record is redelivered without a restart.
  expect([found.complete, found.executedSchedules, evaluateExploration(found)]).toEqual([true, 13, 'as-expected']);
  expect(found.callSites.map(({ operation, verdict }) => [operation, verdict])).toEqual(
    ['fetch', 'sql', 'begin', 'tryInbox', 'saveHistory', 'commit', 'commit-offset'].map((name) => [name, 'held']),
  );
  expect(found.text).toContain('The values in "SELECT ?, $1::int FROM inbox WHERE event_id = ?" differ between runs.');
});

/** No consumer can pass in every order here: a cleanup job deletes the inbox row, and the history table has no key. */
function withCleaner() {
  const tables =
    'CREATE TABLE inbox (event_id text PRIMARY KEY); CREATE TABLE history_events (event_id text, ticket_id text, from_status text, to_status text, changed_at text)';
  const text = `${source}  - cleaner: DELETE FROM inbox\nactors: {cleaner: {database: history}}\n`
    .replace('schema: history', `schema: "${tables}", roles: {marker: inbox, effect: history_events}`)
    .replace(/invariants: .*/, 'invariants: [one-row-per-event]');
  return { source: text, scenario: loadValidScenario(text) };
}

const correctHandlers: Record<string, FakeHandler> = {
  'an extra statement': async (record, context) => {
    await context.query('SELECT count(*) FROM history_events');
    return inboxHandler(record, context);
  },
  'one statement without BEGIN': async (_, { query }) => {
    const marker = "INSERT INTO inbox VALUES ('e0') ON CONFLICT DO NOTHING RETURNING event_id";
    const row = "SELECT event_id, 'k', 'a', 'b', '2026-10-03T08:00:00Z' FROM new";
    const { rows } = await query(`WITH new AS (${marker}) INSERT INTO history_events ${row} RETURNING 1`);
    return rows.length > 0 ? 'applied' : 'already-applied';
  },
};

withSlowRows(test, { except: ['one statement without BEGIN'] }).each(Object.entries(correctHandlers))(
  'a handler with %s passes where the inbox variant also fails',
  async (_, handler) => {
    const found = await explored(handler, {}, withCleaner());
    expect([evaluateExploration(found), found.complete, found.counterexample]).toEqual(['as-expected', true, null]);
    expect(found.callSites.filter(({ verdict }) => verdict !== 'held')).toEqual([]);
    expect(found.text).toMatch(/Your handler passes.*Ignored: one-row-per-event/);
  },
);

test('a program fails if inbox violates the same invariant only under other schedules', { tags: 'slow' }, async () => {
  const ignoresMarker: FakeHandler = async (record, { query }) => {
    await query('BEGIN');
    await tryInbox(query, record);
    await saveHistory(query, record);
    await query('COMMIT');
    return 'applied';
  };
  const found = await explored(ignoresMarker, {}, withCleaner());
  expect([evaluateExploration(found), found.counterexample?.violated]).toEqual([
    'not-as-expected',
    ['one-row-per-event'],
  ]);
  expect(found.counterexample?.text).not.toContain('DELETE');
  expect(found.text).toContain('Your handler fails.');
});

test('says where two runs diverged', async () => {
  let calls = 0;
  const found = await explored(async (record, context) => {
    if (++calls === 3) await context.query("SELECT 'e0' FROM inbox");
    return inboxHandler(record, context);
  });
  expect([found.complete, evaluateExploration(found)]).toEqual([false, 'inconclusive']);
  expect(found.text).toContain(
    'operations of p: fetch. One continued with "BEGIN", the other with "SELECT ? FROM inbox".',
  );
});

test('reports what was skipped because of the budget', async () => {
  const { text } = await explored(inboxHandler, { shouldStop: ({ executedSchedules }) => executedSchedules >= 3 });
  expect(text).toMatch(/begin +ok\?\n +tryInbox +\?\n/);
  expect(text).toContain('not run: 0 without faults and 5 with faults');
});

test('samples random schedules', async () => {
  const found = await explored(inboxHandler, {
    chooser: createSeededChooser(1),
    shouldStop: ({ executedSchedules }) => executedSchedules >= 3,
  });
  expect([found.executedSchedules, found.complete, found.stateless?.queued, evaluateExploration(found)]).toEqual([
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
  expect([found.executedSchedules, found.ends, evaluateExploration(found)]).toEqual([
    1,
    [{ violated: ['program-failed'], count: 1n }],
    'not-as-expected',
  ]);
  for (const report of [found.text, found.markdown]) expect(report).toContain('no such module');
});

/** Skips every offset up to the highest one that it has stored since its start. */
function highestOffset(): FakeHandler {
  const highest = new WeakMap<object, number>();
  return async (record, context) => {
    if (record.offset <= (highest.get(context) ?? -1)) return 'already-applied';
    const outcome = await inboxHandler(record, context);
    highest.set(context, record.offset);
    return outcome;
  };
}

const worldOf = (text: string) => ({ source: text, scenario: loadValidScenario(text) });

test('a failed record is redelivered without a restart', async () => {
  const twoEvents = worldOf(historyWorld([0, 0]));
  const options = { bound: boundOf('error'), shouldStop: ({ foundViolation = false }) => foundViolation };
  const { counterexample, text } = await explored(highestOffset(), options, twoEvents);
  expect(counterexample?.violated).toEqual(['no-lost-event', 'honest-outcome']);
  expect(text).toMatch(/p seeks to offset 0.*\n\d +p reads e0 at offset 0/);
});

test('one event is too few to expose that bug, and the result says so', async () => {
  const { text, ...exploration } = await explored(highestOffset(), { bound: boundOf('error') });
  expect(evaluateExploration(exploration)).toBe('as-expected');
  expect(text.split('\n')[1]).toMatch(
    /^No violations in the schedules that were tried. Your handler never received two/,
  );
});

test.each([
  ['hides', true, ['no-lost-event', 'honest-outcome', 'repository-contract']],
  ['reports', false, undefined],
])('a timeout ends the transaction of a program that %s the error', { tags: 'slow' }, async (_, hides, violated) => {
  const handler: FakeHandler = async (record, { query }) => {
    await query('BEGIN');
    await query("SET LOCAL idle_in_transaction_session_timeout = '10s'");
    if (await tryInbox(query, record)) await saveHistory(query, record);
    await query('COMMIT').catch((error) => hides || Promise.reject(error));
    return 'applied';
  };
  const { counterexample, complete } = await explored(
    handler,
    { bound: boundOf() },
    worldOf(`${source}  - advance: 1m`),
  );
  expect([complete, counterexample?.violated]).toEqual([true, violated]);
});

test('a row that differs from that of the built-in variant is a violation', async () => {
  const { counterexample, text } = await explored(
    (record, context) => inboxHandler({ ...record, value: record.value?.replace('"b"', '"c"') ?? null }, context),
    { bound: boundOf() },
  );
  expect(counterexample?.violated).toEqual(['matches-built-in']);
  expect(text).toContain('They differ in to_status');
});
