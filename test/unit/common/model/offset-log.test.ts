import { describe, expect, it } from 'vitest';
import { OffsetLog } from '../../../../src/common/model/offset-log.ts';

type Batch = readonly [first: number, last: number];

/** Batches at 2-4, 5 and 8-9, with gaps before, between and after them. */
function batchLog(): OffsetLog<Batch> {
  const log = new OffsetLog<Batch>(
    ([first]) => first,
    ([, last]) => last,
  );
  log.append([2, 4]);
  log.append([5, 5]);
  log.append([8, 9]);
  log.extendTo(12);
  return log;
}

function names(batches: readonly (Batch | undefined)[]): string {
  return batches.map((batch) => batch?.join('-') ?? '.').join(' ');
}

function stateOf({ start, entries, highWatermark, end }: OffsetLog<Batch>) {
  return { start, entries: names(entries), highWatermark, end };
}

const offsets = Array.from({ length: 13 }, (_, offset) => offset);

describe('a log with gaps', () => {
  it('finds the entry that spans an offset, and none in a gap', () => {
    const log = batchLog();
    expect(names(offsets.map((offset) => log.at(offset)))).toBe('. . 2-4 2-4 2-4 5-5 . . 8-9 8-9 . . .');
  });

  it('skips a gap and reads the next entry', () => {
    const log = batchLog();
    expect(names(offsets.map((offset) => log.firstFrom(offset)))).toBe('2-4 2-4 2-4 2-4 2-4 5-5 8-9 8-9 8-9 8-9 . . .');
  });

  it.each([
    [0, 12, '2-4 5-5 8-9'],
    [0, 2, ''],
    [3, 3, ''],
    [4, 3, ''],
    [4, 9, '2-4 5-5 8-9'],
    [5, 8, '5-5'],
    [6, 8, ''],
    [10, 12, ''],
  ])('the entries between %i and %i are "%s"', (from, to, expected) => {
    expect(names(batchLog().between(from, to))).toBe(expected);
  });

  it('accepts single records as entries', () => {
    const log = new OffsetLog<number>((offset) => offset);
    log.append(0);
    log.append(2);
    expect([log.at(0), log.at(1), log.at(2), log.end, log.between(1)]).toEqual([0, undefined, 2, 3, [2]]);
  });

  it('rejects an entry below the end offset, even in the last gap', () => {
    expect(() => batchLog().append([11, 11])).toThrow('offset 11 is below the log end 12');
  });

  it.each([
    [1, '', { start: 1, entries: '2-4 5-5 8-9', highWatermark: 12, end: 12 }],
    [4, '', { start: 4, entries: '2-4 5-5 8-9', highWatermark: 12, end: 12 }],
    [7, '2-4 5-5', { start: 7, entries: '8-9', highWatermark: 12, end: 12 }],
    [14, '2-4 5-5 8-9', { start: 14, entries: '', highWatermark: 14, end: 14 }],
  ])('deletes before %i: "%s"', (start, deleted, state) => {
    const log = batchLog();
    expect([names(log.deleteBefore(start)), stateOf(log)]).toEqual([deleted, state]);
  });

  it('never moves its start back, and has no entry below it', () => {
    const log = batchLog();
    log.deleteBefore(4);
    log.deleteBefore(1);
    expect([log.start, log.at(3), log.at(4)]).toEqual([4, undefined, [2, 4]]);
  });

  it.each([
    [11, '', '2-4 5-5 8-9'],
    [9, '8-9', '2-4 5-5'],
    [7, '8-9', '2-4 5-5'],
    [5, '5-5 8-9', '2-4'],
  ])('truncates at %i: "%s"', (end, lost, entries) => {
    const log = batchLog();
    expect([names(log.truncate(end)), stateOf(log)]).toEqual([lost, { start: 0, entries, highWatermark: end, end }]);
  });

  it('holds the high watermark while replication is paused', () => {
    const log = batchLog();
    log.pauseReplication();
    log.append([13, 14]);
    log.pauseReplication();
    expect([log.followerEnd, log.highWatermark, log.end]).toEqual([12, 12, 15]);
    log.resumeReplication();
    expect([log.followerEnd, log.highWatermark, log.end]).toEqual([null, 15, 15]);
  });
});
