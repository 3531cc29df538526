// `startKafka()` as a test file uses it: in a new process, with one broker for each test.
import { execFileSync } from 'node:child_process';
import { pathOf } from './process.mjs';

export function freshBrokers({ repeat }) {
  const args = ['--expose-gc', pathOf('start-brokers.mjs')];
  return repeat(() => JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' })));
}
