import { describe, expect, test } from 'vitest';
import { INVARIANTS } from '../../../../src/common/model/names.ts';
import { InvariantMonitor } from '../../../../src/simulator/invariants/registry.ts';
import { group, historyDatabase, TraceBuilder, topic } from '../../../support/trace-builder.ts';

/** Records at 3, 5 and 9. The log starts at 0 and ends at 12. */
function logWithGaps(): TraceBuilder {
  const topics = [topic, 'dlq'].map((name) => ({ name, partitions: 3 }));
  const groups = [{ ...group('history'), deadLetter: 'dlq' }];
  return new TraceBuilder({ databases: [historyDatabase('history')], topics, groups })
    .step()
    .record('e3', { offset: 3 })
    .record('e5', { offset: 5 })
    .record('e9', { offset: 9 }, 12)
    .position('reset', 0);
}

function handle(trace: TraceBuilder, ...offsets: number[]): TraceBuilder {
  for (const offset of offsets) trace.fetch(offset).pair(`e${offset}`).concluded('applied', offset);
  return trace;
}

/** Each violation as its invariant and the record, event or position that it names. */
function violations(trace: TraceBuilder): string[] {
  const monitor = new InvariantMonitor(
    INVARIANTS.filter((name) => !['no-phantom-event', 'repository-contract'].includes(name)),
  );
  for (const event of trace.events) monitor.observe(event);
  return monitor
    .verdicts()
    .flatMap(({ name, evidence }) =>
      evidence.map(({ args }) => `${name} ${args.record?.split('@')[1] ?? args.event ?? args.position}`),
    );
}

describe('on a log with gaps', () => {
  test.each([
    [[], [0, 1, 3]],
    [[3], [4, 5]],
    [
      [3, 5],
      [6, 7, 9],
    ],
    [
      [3, 5, 9],
      [10, 11, 12],
    ],
  ])('a consumer that has handled %j may commit any of %j', (handled, offsets) => {
    const verdicts = offsets.map((offset) => {
      const trace = handle(logWithGaps(), ...handled).commit(offset);
      return [trace.verdict('contiguous-checkpoint').verdict, trace.verdict('no-lost-event').verdict];
    });
    expect(verdicts).toEqual(offsets.map(() => ['holds', 'holds']));
  });

  test.each([
    [[], 4, 3],
    [[3], 6, 5],
    [[3], 9, 5],
    [[3, 9], 12, 5],
    [[3, 5], 10, 9],
    [[3, 5], 12, 9],
  ])('a consumer that has handled %j and commits %i loses the record at %i', (handled, offset, lost) => {
    expect(violations(handle(logWithGaps(), ...handled).commit(offset))).toEqual([
      `no-lost-event ${lost}`,
      `contiguous-checkpoint ${lost}`,
    ]);
  });

  test.each([10, 11, 12])('a group at %i, in the last gap, is drained', (offset) => {
    const trace = handle(logWithGaps(), 3, 5, 9).commit(offset).drain().end();
    expect([trace.verdict('drained').verdict, violations(trace)]).toEqual(['holds', []]);
  });

  test.each<[string, (trace: TraceBuilder) => TraceBuilder, string[]]>([
    ['drained names the record after the gap', (trace) => handle(trace, 3, 5).commit(7).drain(), ['drained 9']],
    ['drained sees an offset that is behind', (trace) => handle(trace, 3, 5, 9).commit(7).drain(), ['drained 7']],
    ['a log that is only a gap is drained', (trace) => handle(trace, 3, 5, 9).logStart(11).drain(), []],
    ['key-order finds the key of each record', (trace) => handle(trace, 3, 9, 5), ['key-order e5']],
    ['honest-outcome names the record', (trace) => trace.concluded('applied', 5), ['honest-outcome 5']],
    ['a deletion up to a gap loses nothing more', (trace) => handle(handle(trace, 3).logStart(4), 5).commit(8), []],
    ['a deletion past an unread record loses it', (trace) => handle(trace, 3).logStart(7), ['no-lost-event 5']],
    [
      'an initial offset in a gap covers earlier records',
      (trace) => handle(trace.commit(7, { process: null }), 9).commit(10),
      [],
    ],
    [
      'a parked record is resolved',
      (trace) => handle(trace, 3, 9).record('e5', { topic: 'dlq', offset: 40 }).commit(12).drain(),
      [],
    ],
    [
      'a record that reuses a lost offset is not resolved',
      (trace) => handle(trace, 3, 5, 9).truncated(7).record('f9', { offset: 9 }).commit(10),
      ['no-lost-event 9', 'contiguous-checkpoint 9'],
    ],
  ])('%s', (_, write, expected) => {
    expect(violations(write(logWithGaps()))).toEqual(expected);
  });
});
