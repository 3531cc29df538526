// Bugs from public reports, each with a fixed version. reported/README.md explains how they were chosen.

import { execSync } from 'node:child_process';
import { join } from 'node:path';
import { inboxSim } from '../../support/examples/project.ts';
import { selection } from './selection.ts';

/**
 * verify does not identify these bugs, or stops with a setup error. docs/reference/verify/README.md lists their categories.
 */
export const missed = '02 20 45 49 52 54 56 57 61 63 65 66 69 70 71 72 73 74 77 78 80 83 87 90 94 96 97 98'.split(' ');
/** These bugs show only as the warning Blocked, which many fixed versions get too. */
const foundAsBlocked = ['50', '81'];
/** A race inside a process, and a bug that depends on the wall clock. A run hits them only with some timing. */
export const foundByChance = ['42', '85'];

export const numberOf = (folder: string): string => folder.replace(/^reported\/(\d+).*/, '$1');

/** main.mjs sets `REPORTED_BUILD`, which the service files read too. */
export function buildReported(): void {
  const venv = '"$REPORTED_BUILD/venv"';
  const commands = [
    'go build -o "$REPORTED_BUILD/bin/" ./...',
    `python3 -m venv ${venv}`,
    `${venv}/bin/pip install -q -r requirements.txt`,
  ];
  execSync(commands.join(' && '), { cwd: join(import.meta.dirname, 'reported'), stdio: 'inherit' });
}

/** The outcome labels in the report summary, excluding those for an unprocessable record unless they show the bug. */
export async function verdictOf(folder: string, ...args: string[]) {
  const flags = ['--yes', '--verbose', '--recovery-timeout', '4s', ...selection.flags];
  const { code, out, err } = await inboxSim(join(import.meta.dirname, folder), 'verify', ...args, ...flags);
  const ignored = foundAsBlocked.includes(numberOf(folder)) ? /^ {2}! Dropped/ : /^ {2}! (?:Blocked|Dropped)/;
  const lines = out.match(/^ {2}! .*|^! .*\d\s+other\s+warning/gm) ?? [];
  const warnings = lines.filter((line) => !ignored.test(line));
  return { code, warnings, report: out + err };
}
