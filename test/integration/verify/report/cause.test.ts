import { isDeepStrictEqual } from 'node:util';
import { describe, expect, test } from 'vitest';
import { explain } from '../../../../src/verify/causes/explain.ts';
import type { BaselineSummary, ScheduleResult } from '../../../../src/verify/model/result.ts';
import { findOperations } from '../../../../src/verify/origin/operations.ts';
import { buildBugEntry } from '../../../../src/verify/report/bug-entry.ts';
import { ReportView } from '../../../../src/verify/report/view.ts';
import type { KnownBug } from '../../../../src/verify/service-file/service.ts';
import { groupIntoBugs } from '../../../../src/verify/verdict/bugs.ts';
import { toKnownBug } from '../../../../src/verify/verdict/known.ts';
import { causeSketches } from '../../../support/verify/cause-sketches.ts';
import { changes, differs, does, made, ofFile, rows, type Sketch } from '../../../support/verify/result-fixtures.ts';
import { sketches } from '../../../support/verify/sketches.ts';

const { work, marker, marked, order, withOutbox, mark, produce, call, offset } = changes;
const kill = does.service('killed', 'restarted');
const ownOffset = { ...offset, topic: 'order-events' };
const commitsOwnOffset = JSON.parse(JSON.stringify(does.offset()).replace('"orders"', '"order-events"'));
const readsOwnEvent = { kind: 'fetched', topic: 'order-events', partition: 0, start: 0, offset: 0 } as const;
const consumesOwnEvent = { groups: [{ group: 'stock', topics: ['order-events'] }] };
const published = [does.request, does.commit(rows.withOutbox), does.produce(), does.commit(rows.mark)];

const inProcesses = (summary: BaselineSummary, processes: readonly string[]): BaselineSummary => ({
  ...summary,
  faultPoints: summary.faultPoints.map((faultPoint, index) => ({ ...faultPoint, process: processes[index]! })),
});

const findCause = (result: ScheduleResult, summary: BaselineSummary) =>
  explain(result, summary, ofFile.service)?.cause ?? null;

function causeOf(sketch: Sketch, changed: Partial<BaselineSummary> = {}) {
  const { result, baselineSummary } = made(sketch);
  return findCause(result, { ...baselineSummary, ...changed });
}

describe('the operations of an input', () => {
  const usual = [withOutbox, produce, mark, marked, ownOffset, call];
  const summary = { ...made({ ...sketches['marks-first'], usual }).baselineSummary, ...consumesOwnEvent };
  const rolesIn = (changed: BaselineSummary) =>
    findOperations(2, changed, ofFile.service).map(
      ({ role, faultPoints }) => `${role} ${faultPoints.map((faultPoint) => changed.faultPoints.indexOf(faultPoint))}`,
    );

  test('are told apart by the targets of the outbox, and by the offset commit', () => {
    const senders = [{ outbox: 'outbox', to: 'order-events' }];
    expect(rolesIn({ ...summary, senders })).toEqual(['request 0,5', 'relay 1,2', 'consumer 3,4']);
  });

  test('are told apart by their processes', () => {
    const processes = ['api', 'relay', 'relay', 'stock', 'stock', 'api'];
    expect(rolesIn(inProcesses(summary, processes))).toEqual(['request 0,5', 'relay 1,2', 'consumer 3,4']);
  });
});

test('a relay is not blamed for a call that another process makes', () => {
  const { result, baselineSummary } = made({
    ...sketches['marks-first'],
    usual: [withOutbox, produce, mark, call],
    at: 2,
    differences: [differs.missing('stub', 'payments')],
    steps: [published, kill, does.response(null)],
  });
  const summary = { ...baselineSummary, senders: [{ outbox: 'outbox', to: 'payments' }] };
  const causeWith = (...processes: string[]) => findCause(result, inProcesses(summary, processes));
  expect([causeWith('api', 'relay', 'relay', 'api'), causeWith('api', 'relay', 'relay', 'relay')]).toEqual([
    'dual-write',
    'marks-first',
  ]);
});

describe('a record that is lost after an error', () => {
  const downstream: Sketch = {
    ...sketches.skipped,
    more: {},
    usual: [withOutbox, produce, mark, work, ownOffset],
    at: 3,
    steps: [published, does.error(work), commitsOwnOffset],
  };

  test('was skipped, whatever its producer committed before', () => {
    expect(causeOf(downstream, consumesOwnEvent)).toBe('skipped');
  });

  test('was skipped, even if a later restart begins at the end of the log', () => {
    const more = { startsAtLatest: true };
    const exits = { ...sketches.skipped, more, steps: [does.record(), does.error(work), does.exit] };
    expect([causeOf({ ...sketches.skipped, more: { ...more, input: 1 } }), causeOf(exits)]).toEqual([
      'skipped',
      'starts-at-latest',
    ]);
  });
});

test('a record is delivered again by any fetch that includes it', () => {
  const sketch = causeSketches['split-transaction'];
  const steps = sketch.steps.flat();
  const fetchIndex = steps.findLastIndex((step) => isDeepStrictEqual(step, does.fetch(0)));
  const causeAfterFetch = (start: number, end: number) =>
    causeOf({ ...sketch, steps: steps.with(fetchIndex, does.fetch(end, start)) });
  expect([causeAfterFetch(0, 0), causeAfterFetch(0, 1), causeAfterFetch(1, 1)]).toEqual([
    'split-transaction',
    'split-transaction',
    null,
  ]);
});

test.each(['revoked', 'shutdown'] as const)('%s does not explain a loss if the record was delivered again', (cause) => {
  const sketch = sketches[cause];
  const steps = sketch.steps.flat();
  const commitIndex = steps.findIndex((step) => isDeepStrictEqual(step, does.offset(2)));
  const withFetch = (offset: number) => ({ ...sketch, steps: steps.toSpliced(commitIndex, 0, does.fetch(offset)) });
  expect([causeOf(withFetch(1)), causeOf(withFetch(2))]).toEqual([null, 'commits-unfinished']);
});

test('a message that a retry sends with other values is no dual write', () => {
  const sink = { kind: 'topic', name: 'order-events' } as const;
  const sketch: Sketch = {
    ...sketches['dual-write'],
    usual: [order, produce, offset],
    differences: [{ ...differs.field('value.token', 'a', 'b'), sink }],
    steps: [does.record(), does.commit(rows.order), kill, does.fetch(), does.produce(), does.offset()],
  };
  expect(causeOf(sketch)).toBe('not-repeatable');
});

test('a request that a backlog leaves without its event is the same dual write as after a kill', () => {
  const sketch = causeSketches['dual-write'];
  const afterKill = made(sketch);
  const inBacklog = made({
    ...sketch,
    id: 'deploy-1',
    kind: 'deploy',
    at: 1,
    workload: { way: 'backlog', inputs: [1, 2], copies: 1, interleaves: false },
    faults: (faultPoint) => [{ kind: 'sigterm', faultPoint }],
    diagnosis: { name: 'half-done', event: 'lost', isOfFailedRequest: true },
    differences: [{ ...differs.missing('table', 'orders'), kind: 'extra', isCopy: false }],
    more: { pending: ['orders'] },
    steps: [does.request, does.commit(rows.order), does.fault(produce, 'held'), does.service('terminated')],
  });
  const bugs = groupIntoBugs([afterKill.result, inBacklog.result], afterKill.baselineSummary, ofFile.service);
  expect(findCause(inBacklog.result, inBacklog.baselineSummary)).toBe('dual-write');
  expect(bugs.map(({ reproductions }) => reproductions.length)).toEqual([2]);
});

test('a relay that is killed between its claim and its send did not ignore an acknowledgment', () => {
  const { claim } = changes;
  const claimed = does.commit(rows.claim);
  const sketch: Sketch = {
    ...sketches['no-ack'],
    kind: 'hold',
    usual: [withOutbox, claim, produce, claim],
    at: 2,
    steps: [does.request, does.commit(rows.withOutbox), claimed, does.fault(produce, 'held'), kill],
  };
  const marksAnyway = {
    ...sketch,
    kind: 'error',
    steps: [...sketch.steps.slice(0, 3), does.error(produce), claimed],
  } as const;
  expect([causeOf(sketch), causeOf(marksAnyway)]).toEqual(['claim-stays', 'no-ack']);
});

test('a second event with other values is not blamed on its id', () => {
  const sketch: Sketch = {
    ...sketches['new-id'],
    usual: [order, produce, offset],
    differences: [{ ...differs.missing('topic', 'order-events'), kind: 'extra', isCopy: false }],
    steps: [does.record(), does.commit(rows.order), does.produce(), kill, does.fetch(), does.produce(1)],
  };
  expect(causeOf(sketch)).toBe('not-repeatable');
});

test('a handler that goes on after a timeout is not told that it commits early', () => {
  const { result, baselineSummary } = made({
    ...sketches['sends-in-background'],
    usual: [order, call, work, offset],
    differences: [differs.missing('stub', 'payments')],
    steps: [
      does.record(),
      does.commit(rows.order),
      does.fault(call, 'held'),
      does.commit(rows.work),
      does.offset(),
      kill,
    ],
  });
  const causeAfter = (pause: number) => {
    const timeline = result.timeline.map((event, index) => (index > 4 ? { ...event, at: event.at + pause } : event));
    return findCause({ ...result, timeline }, baselineSummary);
  };
  expect([causeAfter(0), causeAfter(3000)]).toEqual(['auto-commit', 'goes-on']);
});

test('a known entry with an origin accepts a phantom event only as half-done', () => {
  const { result, baselineSummary } = made(sketches['outbox-first']);
  const severitiesWith = (name: KnownBug['is'][number]) => {
    const known: KnownBug[] = [{ is: [name], origin: ['orders'], in: [], after: ['kill'] }];
    const subject = { ...ofFile, service: { ...ofFile.service, known } };
    return groupIntoBugs([result], baselineSummary, subject.service).map(({ severity }) => severity);
  };
  expect((['lost', 'half-done', 'duplicated'] as const).map(severitiesWith)).toEqual([
    ['failed'],
    ['known'],
    ['failed'],
  ]);
});

test('an update is lost only if two inputs write the same row', () => {
  const sketch = causeSketches['lost-update'];
  const otherRow = { table: 'stock', kind: 'update', before: ['coffee', '0'], after: ['coffee', '3'] } as const;
  const steps = sketch.steps.with(-2, does.commit([...rows.marker, otherRow]));
  expect([causeOf(sketch), causeOf({ ...sketch, steps })]).toEqual(['lost-update', null]);
});

describe('a producer and its consumer that each split a transaction', () => {
  const event = toInsert('outbox');
  const usual = [order, event, produce, mark, marker, work, ownOffset];
  const lostWork = differs.field('reserved', '0', '2');
  const common = { kind: 'kill', usual, diagnosis: { name: 'lost' } } as const;
  const inProducer = made({
    ...common,
    id: '1a',
    differences: [differs.missing('topic', 'order-events'), differs.missing('table', 'inbox'), lostWork],
    steps: [does.request, does.commit(rows.order), kill],
  });
  const upstream = [does.request, does.commit(rows.order), does.commit(rows.withOutbox.slice(1)), does.produce()];
  const inConsumer = made({
    ...common,
    id: '2a',
    at: 4,
    differences: [lostWork],
    steps: [
      upstream,
      does.commit(rows.mark),
      readsOwnEvent,
      does.commit(rows.marker),
      kill,
      readsOwnEvent,
      commitsOwnOffset,
    ],
  });
  const results = [inProducer.result, inConsumer.result];
  const summary = { ...inProducer.baselineSummary, ...consumesOwnEvent };
  const forProducer: KnownBug = { is: ['lost'], origin: ['outbox'], in: [], after: ['kill'] };
  const forConsumer: KnownBug = { ...forProducer, origin: ['stock'] };

  function toInsert(table: string) {
    return { kind: 'commit', writes: [{ table, kind: 'insert' }] } as const;
  }

  function bugsWith(known: KnownBug[], ofResults = results) {
    const subject = { ...ofFile, service: { ...ofFile.service, known } };
    return groupIntoBugs(ofResults, summary, subject.service).map((bug) => {
      const { facts } = buildBugEntry(bug, summary, new ReportView(subject, 'en'));
      const line = facts.find(({ key }) => key === 'accept')?.lines[0] ?? bug.severity;
      return `${bug.reproductions.map(({ schedule }) => schedule.id)} ${bug.explanation?.cause} ${line}`;
    });
  }

  test('have two bugs, each with a line that names its origin', () => {
    expect(bugsWith([])).toEqual([
      '1a split-transaction - { is: lost, origin: outbox, after: kill }',
      '2a split-transaction - { is: lost, origin: stock, after: kill }',
    ]);
  });

  test('accept one bug with each line', () => {
    expect([[forProducer], [forConsumer], [forProducer, forConsumer]].map((known) => bugsWith(known))).toEqual([
      ['2a split-transaction - { is: lost, in: stock, after: kill }', '1a split-transaction known'],
      ['1a split-transaction - { is: lost, origin: outbox, after: kill }', '2a split-transaction known'],
      ['1a split-transaction known', '2a split-transaction known'],
    ]);
  });

  test('accept both with the one line that lists every difference', () => {
    expect(bugsWith([toKnownBug(results)!])).toEqual(['1a split-transaction known', '2a split-transaction known']);
  });

  test('accept neither with another outcome, and get the corrected line', () => {
    const [producerBug, consumerBug] = bugsWith([]);
    expect(bugsWith([{ ...forProducer, is: ['duplicated'] }])).toEqual([
      `${producerBug} # replaces the item with "is: duplicated", if that is the same bug`,
      consumerBug,
    ]);
  });

  test.each<[string, Partial<KnownBug>]>([
    ['trigger', { after: ['error'] }],
    ['list of differences', { in: ['order-events'] }],
  ])('accept neither with another %s', (_, changed) => {
    expect(bugsWith([{ ...forProducer, ...changed }])).toEqual(bugsWith([]));
  });
});

test('a call before a COMMIT that fails is reported as a request for uncommitted work', () => {
  const { result, baselineSummary } = made({
    id: '2d',
    kind: 'error',
    usual: [call, order],
    at: 1,
    diagnosis: { name: 'lost' },
    differences: [{ ...differs.missing('table', 'orders'), item: [['id', '1']] }],
    steps: [does.request, does.call, does.error(order), does.response(500)],
  });
  const [bug] = groupIntoBugs([result], baselineSummary, ofFile.service);
  const { sentence, facts } = buildBugEntry(bug!, baselineSummary, new ReportView(ofFile, 'en'));
  expect([sentence, facts[0]?.lines]).toMatchInlineSnapshot(`
    [
      "A request goes out for work that is never committed when COMMIT (INSERT orders) fails once with error 40001.",
      [
        "table orders: 0 rows instead of 1; missing: id=1",
        "POST to payments took effect all the same",
      ],
    ]
  `);
});
