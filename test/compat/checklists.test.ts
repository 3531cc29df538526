import { expect, test } from 'vitest';
import { program } from '../support/cli.js';
import { pathOf, stored } from './stored.js';
import { missingPaths } from './typed-paths.js';

interface Checklist {
  readonly conditions: readonly { readonly condition: string; readonly status: string; readonly violated: string[] }[];
}

function listVerdicts({ conditions }: Checklist) {
  return conditions.map(({ condition, status, violated }) => ({ condition, status, violated }));
}

test.each([
  { name: 'inline', target: 'conditions/last-id.yaml' },
  { name: 'entry', target: 'entries/payments.yaml --entry billing=entries/no-inbox.cjs --faults lost-reply' },
])('the checklist of $target keeps its keys and its verdicts', { tags: 'slow' }, async ({ name, target }) => {
  const args = ['explore', ...target.split(' '), '--thorough', '--format', 'json'];
  const { code, out, err } = await program(args, { cwd: pathOf('v0.9.0') });
  expect(code, err).toBe(1);
  const released = JSON.parse(stored(`v0.9.0/checklists/${name}.json`));
  const current = JSON.parse(out);
  expect(missingPaths(current, released)).toEqual([]);
  expect(listVerdicts(current)).toEqual(listVerdicts(released));
});
