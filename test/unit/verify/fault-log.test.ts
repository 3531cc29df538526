import { expect, test } from 'vitest';
import { FaultLog } from '../../../src/verify/harness/fault-log.ts';
import type { ServiceInstance } from '../../../src/verify/launch/service-instance.ts';

const usual = ['10:00:01 INFO handled e1 in 12ms', '10:00:02 WARN the cache is off'];

function following(lines: string[]): FaultLog {
  const newLogLines = new FaultLog();
  newLogLines.begin({ followLog: () => () => [...lines] } as ServiceInstance);
  return newLogLines;
}

test('a log line that is absent from the baseline is reported once, without its stack trace', () => {
  const lines = [
    '11:30:07 INFO handled e2 in 340ms',
    '11:30:07 WARN the cache is off',
    '11:30:08 retrying e2',
    '11:30:08 ERROR saving e2',
    '\tat Error.java:1',
    'api:     at failed.js:2',
    '11:30:09 ERROR saving e2',
  ];
  expect([lines, lines.slice(0, 3)].map((some) => following(some).linesNotIn(usual))).toEqual([
    ['11:30:08 ERROR saving e2'],
    ['11:30:08 retrying e2'],
  ]);
});

test("ignores startup logs after a kill, and all logs after verify's own restart", () => {
  const lines = ['the schema is up to date'];
  const newLogLines = following(lines);
  newLogLines.onRestart();
  newLogLines.end();
  lines.push('ERROR context canceled');
  expect(newLogLines.linesNotIn(usual)).toEqual([]);
});

test("other processes do not crowd out a process's own lines", () => {
  const lines = ['api: ERROR a', 'api: ERROR b', 'api: ERROR c', 'worker1: skipped e1', 'worker2: skipped e1'];
  expect(following(lines).processLinesNotIn(usual, 'worker2')).toEqual(['worker2: skipped e1']);
});
