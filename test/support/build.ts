// Builds `dist` on demand. A test that only imports the sources never gets here.

import { spawnSync } from 'node:child_process';
import { mkdirSync, rmdirSync } from 'node:fs';
import { join } from 'node:path';
import { isStepFresh, type StepName, stepNames } from '../../src/build/steps.ts';

const root = join(import.meta.dirname, '../..');
const timeout = 10 * 60_000;
const pollMilliseconds = 50;

/** A test may replace `process.env`. */
const env = { ...process.env };
/** Each test run has its own state folder, so an interrupted run leaves no lock behind for the next. */
const lock = join(env.INBOX_SIM_TEST_STATE ?? '', 'build-lock');

/** The steps that this process has found fresh or has run, each with its failure, if any. */
const outcomes = new Map<StepName, string | null>();

/** Runs the steps whose inputs have changed. Returns the output of a failed build, or else null. */
export function buildIfStale(names: readonly StepName[] = stepNames): string | null {
  const stale = names.filter((name) => !isStepFresh(root, name));
  if (stale.length === 0) return null;
  const options = { cwd: root, env, encoding: 'utf8', timeout } as const;
  const { status, stderr } = spawnSync(process.execPath, ['src/build.ts', ...stale], options);
  return status === 0 ? null : `The build failed.\n${stderr}`;
}

/** Call it in a test before it uses `dist`. It blocks while this or another worker builds. */
export function requireBuild(names: readonly StepName[] = stepNames): void {
  for (const name of names) {
    if (!outcomes.has(name)) outcomes.set(name, isStepFresh(root, name) ? null : buildAlone(name));
    const failure = outcomes.get(name);
    if (failure) throw new Error(failure);
  }
}

function buildAlone(name: StepName): string | null {
  const deadline = Date.now() + timeout;
  while (!tryLock()) {
    if (Date.now() > deadline) return 'The build of another worker did not end.';
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pollMilliseconds);
  }
  try {
    return buildIfStale([name]);
  } finally {
    rmdirSync(lock);
  }
}

function tryLock(): boolean {
  try {
    mkdirSync(lock);
    return true;
  } catch (error) {
    if (Object(error).code !== 'EEXIST') throw error;
    return false;
  }
}
