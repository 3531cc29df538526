import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type CliOptions, type CliResult, cli, inFolder, program } from '../../support/cli.ts';
import { withSlowRows } from '../../support/slow.ts';

/** The output of a command and the files that it creates. */
async function outcome(run: (options: CliOptions) => Promise<CliResult>): Promise<unknown> {
  return inFolder(async (cwd) => {
    const ended = await run({ cwd });
    const files = readdirSync(cwd, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
    return { ended, files: files.map(({ name, parentPath }) => [name, readFileSync(join(parentPath, name), 'utf8')]) };
  });
}

const slowRows = [
  [['show', 'duplicate-900']],
  [['explain', 'offset']],
  [['compare', 'duplicate-900', 'inbox', 'no-inbox']],
  [['validate', 'duplicate-900']],
  [['new', 'my-own', '--template', 'program']],
] as const;

// Most tests run a command inside the test's process; this one shows that a new process does the same. The tests of
// run, test, explore and play start new processes too.
withSlowRows(test, { only: slowRows }).each<readonly [readonly string[]]>([
  [['menu']],
  [['list']],
  ...slowRows,
  [['schema']],
  [['help', 'run']],
])('%j in a new process', async (args) => {
  const ofProgram = await outcome((options) => program(args, options));
  expect(ofProgram).toMatchObject({ ended: { code: 0, signal: null, err: '' } });
  expect(ofProgram).toEqual(await outcome((options) => cli(args, options)));
});
