// Bugs from public reports, each with a fixed version. reported/README.md explains how they were chosen.

import { execSync } from 'node:child_process';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { beforeAll, expect, test } from 'vitest';
import { inboxSim } from '../interop/clients/project.js';

const {
  names,
  folder: cache,
  isBuildOnly,
  flags,
} = JSON.parse(process.env.INBOX_SIM_SERVICES!) as {
  names: string[];
  folder: string;
  isBuildOnly: boolean;
  flags: string[];
};

const root = join(import.meta.dirname, 'reported');
const isChosen = (folder: string) =>
  names.some((name) => name.startsWith('reported') && `reported/${folder}`.startsWith(name));
const folders = globSync('[0-9]*', { cwd: root, onlyDirectories: true, expandDirectories: false })
  .filter(isChosen)
  .sort();

/**
 * verify does not identify these bugs, or stops with a setup error. docs/reference/verify/README.md lists their categories.
 */
const missed = ['02', '20', '45', '49', '50', '52', '54', '56', '57', '61', '63'];
/** These are races inside a process, which a stress run hits only with some timing. */
const foundByChance = ['42'];

beforeAll(() => {
  if (folders.length === 0) return;
  process.env.REPORTED_BUILD = join(cache, 'reported');
  const venv = '"$REPORTED_BUILD/venv"';
  const commands = [
    'go build -o "$REPORTED_BUILD/bin/" ./...',
    `python3 -m venv ${venv}`,
    `${venv}/bin/pip install -q -r requirements.txt`,
  ];
  execSync(commands.join(' && '), { cwd: root, stdio: 'inherit' });
}, 20 * 60_000);

/** The outcome labels in the report summary, excluding those for an unprocessable record. */
async function verdictOf(folder: string, file: string) {
  const { code, out, err } = await inboxSim(
    join(root, folder),
    'verify',
    file,
    '--yes',
    '--verbose',
    '--patience',
    '4s',
    ...flags,
  );
  const warnings = [...out.matchAll(/^ {2}! (?!Blocked|Dropped).*|^! .*\d\s+other\s+warning/gm)].map(([line]) => line);
  return { code, warnings, report: out + err };
}

for (const folder of isBuildOnly ? [] : folders) {
  const number = folder.slice(0, 2);
  const isMissed = missed.includes(number);
  test.concurrent(`${folder} is ${isMissed ? 'missed' : 'found'}, and its fixed version passes`, async () => {
    const wrong = await verdictOf(folder, 'wrong.yaml');
    const right = await verdictOf(folder, 'right.yaml');
    const isFound = wrong.code === 1 || wrong.warnings.some((line) => !right.warnings.includes(line));
    if (!foundByChance.includes(number)) expect(isFound, wrong.report).toBe(!isMissed);
    expect(right.code, right.report).toBe(0);
  });
}
