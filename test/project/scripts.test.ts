import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';

const root = fileURLToPath(new URL('../..', import.meta.url));
const options =
  '--ignoreConfig --noEmit --checkJs --allowImportingTsExtensions --strict false --skipLibCheck --module nodenext --types node';

// CI runs few of these scripts. `npm run types` does not check them, because they are not strictly typed.
test('the scripts that import the sources match their types', { tags: 'slow' }, () => {
  const scripts = globSync('{test,scripts}/**/*.mjs', { cwd: root, ignore: '**/node_modules/**' }).filter((file) =>
    readFileSync(root + file, 'utf8').includes('../src/'),
  );
  expect(scripts).toContain('test/manual/bench/lessons.mjs');
  const { error, stdout } = spawnSync(`npx tsc ${options} ${scripts.join(' ')}`, {
    cwd: root,
    shell: true,
    encoding: 'utf8',
    timeout: 120_000,
  });
  // The sources need `strict`, so here their errors mean nothing.
  const problems = stdout.split('\n').filter((line) => /^\S/.test(line) && !line.startsWith('src/'));
  expect({ error, problems }).toEqual({ error: undefined, problems: [] });
});

test('the bench measures a lesson against its floor', { tags: 'slow' }, () => {
  const args = ['test/manual/bench/main.mjs', 'run', '--pairs', '1'];
  const { status, stdout } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8', timeout: 120_000 });
  expect({ status, stdout }).toEqual({ status: 0, stdout: expect.stringMatching(/`run` +\| +1 \|.*\d× \|/) });
});
