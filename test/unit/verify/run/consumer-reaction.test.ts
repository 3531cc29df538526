import { expect, test } from 'vitest';
import { kindDefinitions } from '../../../../src/verify/kinds/kinds.ts';
import { cannotApply } from '../../../../src/verify/kinds/requirements.ts';
import type { ConsumerFault } from '../../../../src/verify/model/consumer-fault.ts';
import { type Evidence, notTested, tested } from '../../../../src/verify/model/evidence.ts';
import type { Observations } from '../../../../src/verify/model/observations.ts';
import { serialWorkload } from '../../../../src/verify/model/schedule.ts';
import type { TimelineEvent } from '../../../../src/verify/model/timeline.ts';
import {
  type ConsumerReaction,
  classifyReaction,
  differsOnlyInValues,
  type StalledConsumer,
} from '../../../../src/verify/run/consumer-reaction.ts';
import { createChecker, state, table } from '../compare/states.ts';

const fetch: ConsumerFault = { kind: 'fetch', input: 1, topic: 'in', code: null };
const retention: ConsumerFault = { kind: 'retention', input: 1, topic: 'in' };
const fetched: TimelineEvent = { at: 0, kind: 'fetched', topic: 'in', partition: 0, start: 0, offset: 0 };
const failed: TimelineEvent = { at: 0, kind: 'fetch-fault', topic: 'in', code: null };
const deleted: TimelineEvent = { at: 0, kind: 'retention', topic: 'in' };
const exit: TimelineEvent = { at: 0, kind: 'exited', process: 'api', status: 'exit 1' };
const newLogLines = ['ERROR Broker: Offset out of range'];

test.each<[string, Partial<StalledConsumer>, ConsumerReaction]>([
  ['is silent', {}, { name: 'hangs' }],
  ['logs something else', { newLogLines: ['WARN slow query'] }, { name: 'hangs' }],
  ['logs the cause', { newLogLines }, { name: 'stops', process: null }],
  ['logs the cause and jumps to the end', { newLogLines, isAtEnd: true }, { name: 'skips' }],
  ['logs a reset at startup', { newLogLines, fault: { ...retention, startupTopic: 'state' } }, { name: 'hangs' }],
  ['exits', { timeline: [deleted, exit] }, { name: 'stops', process: 'api' }],
  ['commits the survivor', { timeline: [deleted, exit, fetched], hasLag: false }, { name: 'continues' }],
  ['only prefetches after a failed fetch', { fault: fetch, timeline: [failed, fetched] }, { name: 'hangs' }],
])('a stalled consumer that %s', (_, changed, expected) => {
  const stalled = { fault: retention, timeline: [fetched, deleted], isAtEnd: false, hasLag: true, newLogLines: [] };
  expect(classifyReaction({ ...stalled, ...changed })).toEqual(expected);
});

test.each<[string, ConsumerFault, TimelineEvent[], Observations, Evidence]>([
  ['a retried fetch', fetch, [failed, fetched], {}, tested],
  ['no retry', fetch, [fetched, failed], {}, notTested({ name: 'not-delivered' })],
  [
    'an exit',
    fetch,
    [failed, exit, fetched],
    {},
    { kind: 'tested', warning: { name: 'stops-on-fetch-error', process: 'api' } },
  ],
  ['a reset', retention, [deleted, fetched], {}, tested],
  ['a compacted topic', retention, [fetched], { isCompacted: true }, cannotApply('compacted')],
  [
    'a crash loop',
    retention,
    [deleted, exit],
    { consumerStop: { process: 'api' } },
    { kind: 'tested', warning: { name: 'stops-after-retention', process: 'api' } },
  ],
])('the evidence of a consumer fault with %s', (_, fault, timeline, observations, expected) => {
  const schedule = { id: fault.kind, kind: fault.kind, workload: serialWorkload, faults: [fault] };
  const run = { schedule, timeline, observations, firedFaults: 1, isExtended: false };
  expect(kindDefinitions[fault.kind].checkEvidence(run)).toEqual(expected);
});

test('a higher offset can explain another value, but not a duplicated or missing row', () => {
  const rows = (...offsets: number[]) =>
    state(table('payments: id, kafka_offset int4', ...offsets.map((offset) => ['e2', offset])));
  const checker = createChecker({ runs: [[rows(), rows(1)]] });
  const isExplained = (...offsets: number[]) => differsOnlyInValues(checker.compare(rows(1), rows(...offsets)));
  expect({ shifted: isExplained(2), duplicated: isExplained(2, 2), missing: isExplained() }).toEqual({
    shifted: true,
    duplicated: false,
    missing: false,
  });
});
