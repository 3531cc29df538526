import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { backlogBytes, LineFeed } from '../../../../src/cli/serve/line-feed.ts';
import { serve } from '../../../../src/serve/messages/serve.en.ts';
import type { ServeLine } from '../../../../src/serve/report/serve-line.ts';

const line = (text: string): ServeLine => ({ text, tone: 'plain' });

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function openFeed() {
  const written: string[] = [];
  const write = (lines: readonly ServeLine[]) => void written.push(...lines.map(({ text }) => text));
  const sink = { linesPerSecond: 2, backlog: 0, write };
  const feed = new LineFeed(sink, (leftOut) => line(serve.omittedLines(leftOut)));
  const worded: string[] = [];
  const add = (text: string, kind: 'records' | 'commits' | 'other', count = 1) =>
    feed.add(() => [line(worded[worded.push(text) - 1] ?? '')], { kind, count });
  return { feed, sink, written, worded, add };
}

test('log lines are printed after the banner and before the summary', () => {
  const { feed, written, add } = openFeed();
  add('early', 'records');
  vi.advanceTimersByTime(5000);
  expect(written).toEqual([]);
  feed.start([line('opening')]);
  add('late', 'other');
  feed.finish([line('closing')]);
  expect(written).toEqual(['opening', 'early', 'late', 'closing']);
});

test('a flood of events is counted without being formatted, and hides no fault', () => {
  const { feed, written, worded, add } = openFeed();
  feed.start([]);
  for (let batch = 0; batch < 1000; batch++) add(`batch ${batch}`, 'records', 100);
  add('commit', 'commits');
  add('fault', 'other');
  vi.advanceTimersByTime(1001);
  add('next second', 'records');
  feed.finish([]);
  expect(written).toEqual([
    'batch 0',
    'batch 1',
    'fault',
    'too many lines; not shown: 99800 stored records, 1 offset commit',
    'next second',
  ]);
  expect(worded).toEqual(['batch 0', 'batch 1', 'fault', 'next second']);
});

test('lines are dropped while the output is blocked, and the gap is reported later', () => {
  const { feed, sink, written, add } = openFeed();
  feed.start([]);
  sink.backlog = backlogBytes;
  add('record', 'records');
  add('first fault', 'other');
  sink.backlog = 2 * backlogBytes;
  add('second fault', 'other');
  vi.advanceTimersByTime(60_000);
  expect(written).toEqual(['first fault']);
  sink.backlog = 0;
  vi.advanceTimersByTime(1001);
  expect(written).toEqual(['first fault', 'too many lines; not shown: 1 stored record, 1 other line']);
});
