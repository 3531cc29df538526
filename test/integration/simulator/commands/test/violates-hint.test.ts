import { expect, test } from 'vitest';
import { programTemplate } from '../../../../../src/cli/new/templates/program.ts';
import { cli, inFolder } from '../../../../support/cli.ts';
import { writeFiles } from '../../../../support/write-files.ts';

const scenario = programTemplate('a', 'en')
  .replace('variant: inbox', 'variant: unknown-advances')
  .replace(/^invariants: .*/m, 'invariants: [no-lost-event]')
  .replace('lost-reply', 'lost-request')
  .replace(/^ {2}- restart:[\s\S]*/m, '');

test('an unexpected violation produces a hint that makes the test pass, only in the human-readable report', () =>
  inFolder(async (cwd) => {
    const run = (...flags: string[]) => cli(['test', 'a.yaml', '--no-snapshots', ...flags], { cwd });
    writeFiles(cwd, { 'a.yaml': scenario });
    const { out } = await run();
    const [, hint] = /end\.violates, as in "(.+?)"/.exec(out.replace(/\s+/g, ' ')) ?? [];
    expect(hint, out).toMatch(/^violates: \[.+\]$/);
    expect((await run('--reporter', 'json')).out).not.toContain('end.violates');
    writeFiles(cwd, { 'a.yaml': `${scenario}end:\n  ${hint}\n` });
    expect((await run()).code).toBe(0);
  }));
