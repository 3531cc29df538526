// `node .ci/smoke.mjs [FOLDER]` installs this version's tarball from FOLDER into an empty project, and tries it as a
// student would. It needs only Node and npm, and its commands work in both sh and cmd.

import { spawnSync } from 'node:child_process';
import { appendFileSync, copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

const lessons = ['duplicate-900', 'crash-before-offset-commit', 'commit-lost-in-network', 'split-transaction-bug'];

const solution = `code: |
  BEGIN
  INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
  if row
    INSERT INTO payments VALUES (:event_id, :customer, :amount)
  end
  COMMIT
  commit offset
`;

const { version } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8'));
const tarball = resolve(process.argv[2] ?? '.', `inbox-sim-${version}.tgz`);
if (!existsSync(tarball)) {
  console.error(`There is no ${tarball}. Run "npm pack" first.`);
  process.exit(2);
}

// A student's folder often has a space and Cyrillic letters.
const project = mkdtempSync(join(tmpdir(), 'мой проект '));
const totals = { passed: 0, failed: 0 };

/** Returns whether the command exited with `code`, and printed `text`. */
function check(command, { code = 0, text }) {
  const env = { ...process.env, CI: 'true', NO_COLOR: '1', XDG_STATE_HOME: join(project, 'state') };
  const options = { cwd: project, env, shell: true, encoding: 'utf8', timeout: 5 * 60_000 };
  const { status, stdout, stderr, error } = spawnSync(command, options);
  const hasPassed = status === code && stdout.includes(text);
  totals[hasPassed ? 'passed' : 'failed']++;
  console.log(`${hasPassed ? 'ok' : 'FAILED'}: ${command}`);
  if (!hasPassed) console.log(`Expected exit code ${code} and "${text}", got ${error ?? status}:\n${stdout}${stderr}`);
  return hasPassed;
}

const checkInboxSim = (args, expected) => check(`npx --no -- inbox-sim ${args}`, expected);

function install() {
  writeFileSync(join(project, 'package.json'), '{}');
  copyFileSync(tarball, join(project, 'inbox-sim.tgz'));
  return check('npm install --no-audit --no-fund --prefer-offline ./inbox-sim.tgz', { text: '' });
}

function checkLessons() {
  for (const lesson of lessons) checkInboxSim(`run ${lesson} --lang ru`, { text: 'партиция' });
  // The bundled snapshots show that this system gives the same bytes as the one that wrote them.
  checkInboxSim(`test ${lessons.join(' ')} --lang en`, { text: 'passed' });
}

function checkOwnSnapshot() {
  const readme = readFileSync(join(project, 'node_modules/inbox-sim/README.md'), 'utf8');
  const [, scenario] = /^```yaml\n(.*?)^```/ms.exec(readme);
  writeFileSync(join(project, 'paid-twice.yaml'), scenario);
  if (!checkInboxSim('test paid-twice.yaml -u --lang en', { text: 'paid-twice' })) return;
  checkInboxSim('test paid-twice.yaml --lang en', { text: '1 passed' });
  appendFileSync(join(project, '__snapshots__/paid-twice.txt'), 'an extra line\n');
  checkInboxSim('test paid-twice.yaml --lang en', { code: 1, text: 'an extra line' });
}

function checkChallenge() {
  writeFileSync(join(project, 'right.yaml'), solution.replaceAll('\n', '\r\n'));
  writeFileSync(join(project, 'wrong.yaml'), solution.replace(/ {2}(?:BEGIN|COMMIT)\n/g, ''));
  checkInboxSim('run save-boris --solution right.yaml --lang en', { text: '✓' });
  checkInboxSim('run save-boris --solution wrong.yaml --lang en', { code: 1, text: '✗' });
}

try {
  if (install()) {
    checkLessons();
    checkOwnSnapshot();
    checkChallenge();
  }
} finally {
  rmSync(project, { recursive: true, force: true, maxRetries: 5 });
}
console.log(`${totals.passed} passed, ${totals.failed} failed`);
process.exitCode = totals.failed === 0 ? 0 : 1;
