// npm run test:update -- ["OLD WORDS"...]

import { spawnSync } from 'node:child_process';
import { findFilesWith, findSnapshotTests } from './expected-output.mjs';

const timeout = 60 * 60_000;
const print = (text) => process.stdout.write(`${text}\n`);

function update(tests) {
  const args = ['node_modules/vitest/vitest.mjs', 'run', ...tests, '--update'];
  process.exitCode = spawnSync(process.execPath, args, { stdio: 'inherit', timeout }).status ?? 1;
}

const oldTexts = process.argv.slice(2);
if (oldTexts.length === 0) {
  update(findSnapshotTests());
} else {
  const tests = findSnapshotTests(findFilesWith(oldTexts));
  if (tests.length > 0) update(tests);
  else print('No snapshot has these words. Pass words of the old message, without its variables.');
  const remaining = findFilesWith(oldTexts);
  if (remaining.length > 0)
    print(['These files still have the old words. Check them by hand:', ...remaining].join('\n  '));
}
