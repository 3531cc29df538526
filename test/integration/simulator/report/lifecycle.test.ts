import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { cli } from '../../../support/cli.ts';
import { exploreText } from '../../../support/explore-file.ts';

const cwd = fileURLToPath(new URL('../engine/steps/stories', import.meta.url));

test.each(['en', 'ru'])('the reports of a rolling deploy and an offset reset, in %s', async (lang) => {
  const reports: string[] = [];
  for (const file of ['rolling-deploy.yaml', 'rewind.yaml'])
    reports.push((await cli(['run', file, '--branch', 'all', '--lang', lang], { cwd })).out);
  await expect(reports.join('\n')).toMatchFileSnapshot(`lifecycle.${lang}.txt`);
});

test('a picture shows a process as stopped until its start', async () => {
  const { picture } = JSON.parse((await cli(['run', 'rewind.yaml', '--format', 'json'], { cwd })).out);
  const listStates = (changes: { kind: string; state?: string }[]) =>
    changes.flatMap(({ kind, state }) => (kind === 'participant' ? [state] : []));
  const moments: { changes: [] }[] = picture.moments;
  expect([listStates(picture.initial), moments.flatMap(({ changes }) => listStates(changes))]).toEqual([
    ['running', 'stopped'],
    ['running', 'stopped', 'running'],
  ]);
});

test('explore names the steps that it has not searched', async () => {
  const source = `${readFileSync(join(cwd, 'rewind.yaml'), 'utf8')}invariants: [drained]\n`;
  const out = (await exploreText(source, '--max-faults', '0')).replace(/\s+/g, ' ');
  expect(out).toContain('The search skipped these unsupported steps: reset-offsets mailer to earliest.');
  expect(out).toContain('it ignores these steps: start mailer; stop mailer.');
});
