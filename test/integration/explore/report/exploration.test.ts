import stringWidth from 'string-width';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { defaultFaults } from '../../../../src/common/model/fault.ts';
import { type ExplorationWithToken, renderExplorationJson } from '../../../../src/explore/report/json.ts';
import { renderExplorationMarkdown } from '../../../../src/explore/report/markdown.ts';
import { renderExploration } from '../../../../src/explore/report/text.ts';
import type { DatabaseServer } from '../../../../src/servers/postgres/database.ts';
import { bundledText } from '../../../support/bundled.ts';
import { compactJson } from '../../../support/compact-json.ts';
import { explored, type Wanted } from '../../../support/explore.ts';
import { openServer } from '../../../support/server.ts';

const oneFault = { faults: defaultFaults, maxFaults: 1, crashes: 1 };
const noFaults = { faults: [], maxFaults: 0, crashes: 0 };

/** The explorations, keyed by the name of their expected output files. */
const shown: Readonly<Record<string, readonly [scenario: string, ...wanted: readonly Wanted[]]>> = {
  'broken-by-a-fault': ['split-transaction-bug', { bound: oneFault }],
  'side-by-side': [
    'split-transaction-bug',
    { variant: 'inbox', bound: oneFault },
    { variant: 'split-inbox-first', bound: oneFault },
  ],
  'not-complete': ['two-events-901', { bound: { faults: defaultFaults, maxFaults: 2, crashes: 1 }, schedules: 50 }],
  'actors-alone': ['batch-deadlock', { bound: noFaults }],
  nothing: ['duplicate-900', { bound: oneFault, schedules: 0 }],
};

let server: DatabaseServer;
const found = new Map<string, readonly ExplorationWithToken[]>();
beforeAll(async () => {
  server = openServer();
  for (const [file, [scenario, ...all]] of Object.entries(shown)) {
    const explorations: ExplorationWithToken[] = [];
    for (const wanted of all) {
      const exploration = await explored(server, bundledText(scenario), wanted);
      const token = exploration.counterexample && 'TOKEN';
      const replay = token && `inbox-sim run ${scenario} --replay ${token}`;
      explorations.push({ name: wanted.variant ?? scenario, exploration, token, replay });
    }
    found.set(file, explorations);
  }
}, 120_000);
afterAll(() => server.close());

describe.each(Object.keys(shown))('an exploration: %s', (file) => {
  test.each([
    ['en', 80],
    ['ru', 80],
    ['en', 120],
  ] as const)('in %s, %i columns', async (lang, columns) => {
    const text = renderExploration(found.get(file) ?? [], { lang, columns, color: 0 });
    const widest = Math.max(
      ...text
        .split('\n')
        .filter((line) => !line.includes('--replay'))
        .map((line) => stringWidth(line)),
    );
    expect(widest).toBeLessThanOrEqual(columns);
    await expect(text).toMatchFileSnapshot(`${file}.${columns}.${lang}.txt`);
  });
});

test('as Markdown', async () => {
  const text = renderExplorationMarkdown(found.get('side-by-side') ?? [], 'en');
  await expect(text).toMatchFileSnapshot('side-by-side.md.txt');
});

test('as JSON', async () => {
  const [first, second] = found.get('side-by-side') ?? [];
  if (!first || !second) throw new Error('nothing was explored');
  const document: unknown = JSON.parse(renderExplorationJson([first, second]));
  await expect(`${compactJson(document)}\n`).toMatchFileSnapshot('side-by-side.json.txt');
});

test('numbers in JSON are whole, however long they are', () => {
  const [first] = found.get('broken-by-a-fault') ?? [];
  if (!first) throw new Error('nothing was explored');
  const exploration = { ...first.exploration, schedules: 2n ** 70n };
  expect(renderExplorationJson([{ ...first, exploration }])).toContain('"schedules": 1180591620717411303424,\n');
});

describe.each([
  ['text', (file: string) => renderExploration(found.get(file) ?? [], { lang: 'en', columns: 80, color: 0 })],
  ['Markdown', (file: string) => renderExplorationMarkdown(found.get(file) ?? [], 'en')],
])('the report as %s', (_, render) => {
  test('starts with the result and the shortest counterexample, and ends with statistics', () => {
    expect(render('broken-by-a-fault')).toMatch(
      /^[^\n]+\n+Violation found.*Shortest counterexample.*Effect of a single fault.*Statistics.*Schedules: 41/s,
    );
    expect(render('not-complete')).toMatch(/^.+\n+Inconclusive: the budget ended before every single fault was tried/);
  });

  test('numbers only the repeated operations, so that the harmless begin looks harmless', () => {
    const text = render('broken-by-a-fault');
    expect(text).toMatch(/begin 1([ |]+ok){5}.*tryInbox[ |]+ok.*begin 2([ |]+✗ 1,2,3){5}/s);
    expect(text).toContain('commit 1 is executed, but history crashes');
  });
});

test('JSON has one cell for an operation in matrix, and one for each occurrence in callSites', () => {
  const [first] = found.get('broken-by-a-fault') ?? [];
  if (!first) throw new Error('nothing was explored');
  const { matrix, callSites } = JSON.parse(renderExplorationJson([first]));
  const isBegin = (cell: Record<string, unknown>) => cell.operation === 'begin' && cell.fault === 'error';
  expect(matrix.filter(isBegin)).toMatchObject([{ verdict: 'violated' }]);
  expect(callSites.filter(isBegin)).toMatchObject([
    { program: 'history', occurrence: 1, verdict: 'held' },
    { program: 'history', occurrence: 2, verdict: 'violated' },
  ]);
});

test('operations are grouped by program name', () => {
  const [first] = found.get('broken-by-a-fault') ?? [];
  if (!first) throw new Error('nothing was explored');
  const relay = {
    program: 'relay',
    operation: 'begin',
    occurrence: 1,
    fault: 'error',
    verdict: 'held',
    violated: [],
  } as const;
  const exploration = { ...first.exploration, callSites: first.exploration.callSites.toSpliced(1, 0, relay) };
  const text = renderExploration([{ ...first, exploration }], { lang: 'en', columns: 80, color: 0 });
  expect(text).toMatch(/history:\n +fetch.*begin 2.*relay:\n +begin[ -]+ok\n/s);
});
