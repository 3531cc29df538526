import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { type Document, isSeq, parse, parseDocument, stringify } from 'yaml';
import { isEffectWarning } from '../../../src/common/model/diagnostic.ts';
import { loadScenario } from '../../../src/simulator/scenario/load.ts';
import { runAllBranches } from '../../../src/simulator/suite/run-all-branches.ts';
import { cli, inFolder } from '../../support/cli.ts';
import { codeBlocks, listPages, readText } from '../../support/pages.ts';
import { openServer } from '../../support/server.ts';

const challenges = 'docs/reference/scenarios/challenges.md';
const blocksIn = (page: string) => codeBlocks(readText(page), 'yaml');
/** A block without a goal shows keys to add to the first challenge of the page. */
const challengeFragments = blocksIn(challenges).filter((part) => !part.includes('goal:'));
const examplesIn = (page: string) => blocksIn(page).filter((part) => !challengeFragments.includes(part));
const index = 'docs/reference/scenarios/README.md';
const invariants = 'docs/reference/scenarios/invariants.md';
const [setup = ''] = examplesIn(index);
const examples = [
  ...listPages('docs/reference/scenarios')
    .filter((page) => page !== index && page !== invariants)
    .flatMap((page) => examplesIn(page).map((part, at) => [`example ${at + 1} of ${page}`, part] as const)),
  // The list of data invariants has no steps, and names tables that the setup lacks.
  ...examplesIn(invariants)
    .filter((part) => part.includes('steps:'))
    .map((part, at) => [`example ${at + 1} of ${invariants}`, part] as const),
];

const server = openServer();
afterAll(() => server.close());

/** Keeps every scalar as a string. */
const asWritten = { schema: 'failsafe' } as const;

/** Adds the top-level keys of an example to a scenario, as the reference tells its reader to. */
function withPart(whole: string, part: string): string {
  const scenario = parseDocument(whole, asWritten);
  const changes: Document = parseDocument(part, asWritten);
  if (isSeq(changes.contents)) throw new Error('a part is a mapping');
  for (const { key, value } of (changes.contents as unknown as { items: { key: { value: string }; value: unknown }[] })
    .items) {
    scenario.set(key.value, value);
  }
  return String(scenario);
}

test.each(examples)('%s runs as expected', async (_, part) => {
  const loaded = loadScenario(withPart(setup, part));
  expect(loaded.kind === 'scenario' ? [] : loaded.diagnostics).toEqual([]);
  if (loaded.kind !== 'scenario') return;
  expect(loaded.warnings.filter(({ code }) => isEffectWarning(code))).toEqual([]);
  for (const { trace, invariants, warnings } of await runAllBranches(loaded.scenario, server)) {
    expect(warnings).toEqual([]);
    const wrong = trace.filter(
      (event) =>
        (event.kind === 'expectation' && !event.met) || event.kind === 'step-skipped' || event.kind === 'fault-unfired',
    );
    expect(wrong).toEqual([]);
    const unexpected = invariants.filter(
      (invariant) => (invariant.verdict === 'violated') !== invariant.expectsViolation,
    );
    expect(unexpected).toEqual([]);
  }
});

test.each(examplesIn(challenges).map((part, at) => [at + 1, part] as const))(
  'in example challenge %i, only the solution wins',
  { tags: 'slow' },
  (_, part) =>
    inFolder(async (cwd) => {
      writeFileSync(join(cwd, 'example.yaml'), withPart(setup, part));
      const { code, out } = await cli(['test', 'example.yaml', '--no-snapshots'], { cwd });
      expect(code, out).toBe(0);
    }),
);

test.each(challengeFragments)('the first example challenge accepts %j', (fragment) => {
  const [first = ''] = examplesIn(challenges);
  const { steps, challenge, ...rest } = parse(withPart(setup, first));
  const added = parse(fragment);
  const branches = { main: { steps }, race: { steps } };
  const loaded = loadScenario(
    stringify({ ...rest, branches, ...added, challenge: { ...challenge, ...added.challenge } }),
  );
  expect(loaded.kind === 'scenario' ? [] : loaded.diagnostics).toEqual([]);
});

test('the reference has examples', () => {
  expect(examples).toHaveLength(45);
});

test.each(examplesIn('docs/guide/03-scenarios.md').map((example, at) => [at + 1, example] as const))(
  'example %i of the guide runs as written, without a warning',
  (_, example) =>
    inFolder(async (cwd) => {
      writeFileSync(join(cwd, 'example.yaml'), example);
      const { code, out, err } = await cli(['run', 'example.yaml', '--branch', 'all'], { cwd });
      expect({ code, err, warns: out.includes('warning') }).toEqual({ code: 0, err: '', warns: false });
    }),
);
