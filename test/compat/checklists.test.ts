import { expect, test } from 'vitest';
import { program } from '../support/cli.ts';
import { pathOf, stored } from './stored.ts';
import { missingPaths } from './typed-paths.ts';

interface Exploration {
  readonly depth?: number;
  readonly conditions?: readonly { readonly condition: string; readonly status: string; readonly violated: string[] }[];
}

function listVerdicts({ conditions }: Exploration) {
  return conditions?.map(({ condition, status, violated }) => ({ condition, status, violated }));
}

/** Repeats a stored search, and checks that its JSON has all the stored keys. */
async function repeatSearch(release: string, file: string, options: string) {
  const args = ['explore', ...options.split(' '), '--format', 'json'];
  const { code, out, err } = await program(args, { cwd: pathOf(release) });
  expect(out, err).not.toBe('');
  const released: Exploration = JSON.parse(stored(`${release}/${file}`));
  const current: Exploration = JSON.parse(out);
  expect(missingPaths(current, released)).toEqual([]);
  return { code, current, released };
}

test.each([
  { name: 'inline', target: 'conditions/last-id.yaml' },
  { name: 'entry', target: 'entries/payments.yaml --entry billing=entries/no-inbox.cjs --faults lost-reply' },
])('the checklist of $target keeps its keys and its verdicts', async ({ name, target }) => {
  const { code, current, released } = await repeatSearch('v0.9.0', `checklists/${name}.json`, `${target} --thorough`);
  expect([code, listVerdicts(current)]).toEqual([1, listVerdicts(released)]);
});

test.each([
  { name: 'pass', target: 'entries/payments.yaml --quick', exitCode: 0 },
  { name: 'checklist', target: 'entries/outage.yaml', exitCode: 1 },
])('the search of $target to depth 1 keeps its keys, its depth and its verdicts', async (search) => {
  const options = `${search.target} --entry billing=entries/gives-up.cjs --faults error --depth 1`;
  const { code, current, released } = await repeatSearch('v0.10.0', `depth/${search.name}.json`, options);
  expect([code, current.depth, listVerdicts(current)]).toEqual([search.exitCode, 1, listVerdicts(released)]);
});
