// renamed-actors.json holds the question keys from before the lessons' actors were renamed.

import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { readStep } from '../../src/cli/play/typed-step.ts';
import { packRun } from '../../src/page/playground/state/link.ts';
import { toCatalogEntry } from '../../src/simulator/catalog/catalog-entry.ts';
import { loadScenario } from '../../src/simulator/scenario/load.ts';
import { bundledScenario, bundledScenarios } from '../support/bundled.ts';
import { openServer } from '../support/server.ts';
import { openLink, summarizeRun } from './open-link.ts';

const stored: { questions: string[] } = JSON.parse(
  readFileSync(new URL('renamed-actors.json', import.meta.url), 'utf8'),
);

const server = openServer();
afterAll(() => server.close());

test('every stored answer still belongs to a question', () => {
  const keys = bundledScenarios().flatMap((lesson) => toCatalogEntry(lesson).questions.map(({ key }) => key));
  expect(stored.questions.filter((key) => !keys.includes(key))).toEqual([]);
});

test('a link may use the former name of an actor', async () => {
  const open = async (actor: string) => {
    const edits = [
      { kind: 'fault', at: { step: 7, actor, operation: 'produce', nth: 1 }, fault: 'lost-reply' },
      { kind: 'crash', at: 'end', process: actor },
    ] as const;
    const own = await packRun({ variant: null, branch: 'cursor', edits });
    return summarizeRun(await openLink('sequence-gap', `#own=${own}`, server));
  };
  const current = await open('poller-1');
  expect(current.moments).toEqual(
    expect.arrayContaining(['7 poller-1 produce lost-reply, retries: fail', '16 poller-1']),
  );
  expect(await open('R1')).toEqual(current);
});

test.each([
  ['C1: fetch', 'history: fetch'],
  ['kill R1', 'crash: poller-1'],
  ["W1: SELECT 'W1'", `long-request: "SELECT 'W1'"`],
])('play accepts the former name in %s', (typed, yaml) => {
  expect(readStep(typed, bundledScenario('sequence-gap'), () => 0).yaml).toBe(yaml);
});

test.each(['a: {formerly: b}, b: {}', 'a: {formerly: c}, b: {formerly: c}'])('%s is ambiguous', (actors) => {
  expect(loadScenario(`id: x\nactors: {${actors}}`)).toMatchObject({ diagnostics: [{ code: 'duplicate-name' }] });
});
