import { describe, expect, test } from 'vitest';
import { causeLessons } from '../../../../src/common/model/causes.ts';
import { LANGUAGES } from '../../../../src/common/model/text.ts';
import type { Cause } from '../../../../src/verify/causes/cause.ts';
import { causes } from '../../../../src/verify/causes/causes.ts';
import { explain, listFittingCauses } from '../../../../src/verify/causes/explain.ts';
import { facts } from '../../../../src/verify/causes/facts/facts.ts';
import { toCommitEffect } from '../../../../src/verify/model/side-effect.ts';
import { suggestionText } from '../../../../src/verify/report/suggestion.ts';
import { ReportView } from '../../../../src/verify/report/view.ts';
import { courseIds } from '../../../support/bundled.ts';
import { causeSketches } from '../../../support/verify/cause-sketches.ts';
import {
  changes,
  differs,
  does,
  made,
  ofFile,
  rows,
  type Sketch,
  type Step,
} from '../../../support/verify/result-fixtures.ts';

const { work, marked, offset, produce } = changes;
const allCauses: readonly Cause[] = Object.values(causes);

function fittingCauses(sketch: Sketch): string[] {
  const { result, baselineSummary } = made(sketch);
  return listFittingCauses(result, baselineSummary, ofFile.service).map(({ cause }) => cause);
}

function suggestionFor(sketch: Sketch): string | null {
  const { result, baselineSummary } = made(sketch);
  const explanation = explain(result, baselineSummary, ofFile.service);
  return explanation && suggestionText(explanation, new ReportView(ofFile, 'en'));
}

test.each(Object.entries(causeSketches))('only %s fits its timeline', (cause, sketch) => {
  expect(fittingCauses(sketch)).toEqual([cause]);
});

test('each lesson that a report can link to is a bundled lesson', () => {
  const bundledLessons = courseIds();
  expect(Object.values(causeLessons).filter((id) => !bundledLessons.includes(id))).toEqual([]);
});

test('each fact is used, and only the facts that a cause shows have a sentence', () => {
  const shown: string[] = allCauses.flatMap(({ shows }) => shows.flat());
  const used = [...shown, ...allCauses.flatMap(({ unless = [] }) => unless)];
  const [english, russian] = LANGUAGES.map((lang) =>
    Object.keys(new ReportView(ofFile, lang).words.causes.facts).sort(),
  );
  expect({
    unused: Object.keys(facts).filter((fact) => !used.includes(fact)),
    neverStated: english?.filter((fact) => !shown.includes(fact)),
    russian,
  }).toEqual({ unused: [], neverStated: [], russian: english });
});

test('a held call that the client abandons has failed', () => {
  const { call } = changes;
  const stalledWorker = (...duringHold: Step[]): Sketch => ({
    ...causeSketches['missed-wake-up'],
    usual: [call, marked, offset],
    at: 0,
    steps: [
      [...does.record(), does.fault(call, 'held'), ...duringHold, does.fault(call, 'released'), does.call],
      does.service('stopped', 'restarted'),
    ],
  });
  expect([stalledWorker(), stalledWorker(does.fault(call, 'timed-out'))].map(fittingCauses)).toEqual([
    ['missed-wake-up'],
    ['stops-trying'],
  ]);
});

test('no cause is a default: a difference with an empty timeline has none', () => {
  // These causes state only what the verdict has established.
  const withoutEvents = Object.values(causeSketches).flatMap((sketch) => fittingCauses({ ...sketch, steps: [] }));
  expect([...new Set(withoutEvents)]).toMatchInlineSnapshot(`
    [
      "read-uncommitted",
      "acks-0",
      "missed-wake-up",
      "unordered",
      "poison-blocks",
      "poison-drops",
      "poison-parks-key",
      "poison-spreads",
      "replay-unordered",
      "replay-drops",
      "replay-repeats",
      "offset-not-reset",
      "resets-to-latest",
      "awaits-deleted-offset",
      "batch-boundary",
      "cannot-restart",
      "endless-rewrites",
      "refusal-blocks",
      "refusal-drops",
      "refusal-spreads",
    ]
  `);
});

test('a timeline that two causes fit gets neither', () => {
  const { 'commits-on-exit': exits } = causeSketches;
  const sketch: Sketch = { ...exits, usual: [offset, work], at: 1, more: { replay: { isReordered: true } } };
  const twoCauses = { ...sketch, diagnosis: { name: 'duplicated' } } as const;
  expect([fittingCauses(twoCauses), suggestionFor(twoCauses)]).toEqual([['replay-unordered', 'replay-repeats'], null]);
});

test('a service that cannot start again has that cause, whatever the fault was', () => {
  const exits = Array(5).fill(does.exit);
  const { skipped, 'resets-to-latest': retention, 'poison-blocks': poison } = causeSketches;
  const fitting = [skipped, retention, poison].map((sketch) =>
    fittingCauses({ ...sketch, steps: [...sketch.steps, exits] }),
  );
  expect(fitting).toEqual(Array(3).fill(['cannot-restart']));
});

describe('a suggestion states', () => {
  test('that the service exited, if it did', () => {
    expect(suggestionFor(causeSketches['commits-on-exit'])).toMatchInlineSnapshot(
      `"COMMIT (UPDATE stock) failed. The service committed an offset past the record, and then exited. COMMIT (UPDATE stock) never took effect for this input. Commit offsets only for processed records. With auto-commit on, closing a consumer, for example with close(), commits all that it has read, so turn auto-commit off."`,
    );
  });

  const inTransaction = { ...causeSketches.skipped, usual: [marked, offset] };
  const failsAtSelect = { kind: 'statement-fault', shape: 'SELECT id FROM inbox', code: '57014' } as const;

  test('the statement that failed, instead of a COMMIT that was never sent', () => {
    const sketch = { ...inTransaction, steps: [does.record(), failsAtSelect, does.offset()] };
    expect(suggestionFor(sketch)).toMatchInlineSnapshot(
      `"SELECT id FROM inbox failed. The service then committed an offset past the record. COMMIT (INSERT inbox; UPDATE stock) never took effect for this input. Commit that offset only after the work has succeeded, or after the record is dead-lettered. Until then, retry the record."`,
    );
  });

  test('a long operation once, and only its own failures', () => {
    const errors = [failsAtSelect, does.error(marked), does.error(marked)];
    expect(suggestionFor({ ...inTransaction, steps: [does.record(), errors, does.offset()] })).toMatchInlineSnapshot(
      `"COMMIT (INSERT inbox; UPDATE stock) failed 2 times. The service then committed an offset past the record. That COMMIT never took effect for this input. Commit that offset only after the work has succeeded, or after the record is dead-lettered. Until then, retry the record."`,
    );
  });

  test('the status that a task keeps, if the COMMIT that finishes it is missing', () => {
    const start = [{ table: 'stock', kind: 'update', before: ['tea', 'queued'], after: ['tea', 'started'] }] as const;
    const lease = [{ table: 'queue', kind: 'update', before: ['e1'], after: ['e1'] }] as const;
    const finish = toCommitEffect([...start, { table: 'queue', kind: 'delete', before: ['e1'], after: null }]);
    const sketch: Sketch = {
      ...causeSketches.skipped,
      usual: [toCommitEffect(lease), toCommitEffect(start), finish],
      at: 2,
      diagnosis: { name: 'different' },
      differences: [
        differs.field('reserved', 'started', 'completed'),
        { ...differs.missing('table', 'queue'), kind: 'extra', isCopy: false },
      ],
      steps: [does.request, does.commit(lease), does.commit(start), does.error(finish), does.commit(lease)],
    };
    expect(suggestionFor(sketch)).toMatchInlineSnapshot(
      `"COMMIT (UPDATE stock; DELETE queue) is missing for this input. The service updated a row in stock, and its reserved stays "started". If that update claims the row or marks it as failed, make sure that something selects it again, for example when a lease expires. If a periodic job does so, shorten its interval or increase --recovery-timeout."`,
    );
  });

  test('both keys, if the only call has another key than in the baseline', () => {
    const sink = { kind: 'stub', name: 'payments' } as const;
    const sketch: Sketch = {
      ...causeSketches['new-idempotency-key'],
      diagnosis: { name: 'different' },
      differences: [{ ...differs.field('headers.idempotency-key', 'e1-2', 'e1-1'), sink }],
    };
    expect(suggestionFor(sketch)).toContain('it is "e1-2" after the fault, and "e1-1" for the same input');
  });

  test('no loss of another input, if only the work of the refused one is missing', () => {
    const differences = [differs.missing('table', 'stock')];
    expect(suggestionFor({ ...causeSketches['refusal-spreads'], differences })).toBeNull();
    expect(
      suggestionFor({ ...causeSketches['poison-parks-key'], diagnosis: { name: 'lost' }, differences }),
    ).toBeNull();
  });

  test('that the idempotency key changes, if the service sends one', () => {
    expect(suggestionFor(causeSketches['new-idempotency-key'])).toMatchInlineSnapshot(
      `"The service repeated POST to payments, and the idempotency key changed between the attempts: "k1" and "k2". Keep the key the same across retries: derive it from the input's id, or store it before the first attempt."`,
    );
  });

  test('nothing about a transaction or an inbox, if the operation only sends', () => {
    const sketch: Sketch = {
      ...causeSketches['offset-first'],
      usual: [offset, produce],
      differences: [differs.missing('topic', 'order-events')],
    };
    expect(suggestionFor(sketch)).toMatchInlineSnapshot(
      `"The service committed the record's offset before its work was done. Produce to order-events never took effect for this input. For at-least-once delivery, commit the offset only after the work has succeeded. If auto-commit is on, turn it off."`,
    );
  });

  test('nothing about a dead-letter write, if the second fault is a kill', () => {
    const { 'dead-letter-write': sketch } = causeSketches;
    const killed: Sketch = {
      ...sketch,
      faults: (faultPoint) => [...(sketch.faults?.(faultPoint).slice(0, 1) ?? []), { kind: 'kill', faultPoint }],
      steps: [...sketch.steps.slice(0, 2), does.service('killed', 'restarted')],
    };
    expect(fittingCauses(killed)).toEqual([]);
  });
});

test('a business table that deduplicates is not called an inbox', () => {
  const { result, baselineSummary } = made(causeSketches['partly-deduplicated']);
  const causeWith = (bookkeeping: string[]) =>
    explain(result, { ...baselineSummary, inboxes: ['orders'], bookkeeping }, ofFile.service)?.cause;
  expect([causeWith(['orders']), causeWith([])]).toEqual(['inbox-ignored', 'partly-deduplicated']);
});

test('a message that the handler sends before its COMMIT is not blamed on the relay', () => {
  const status = { kind: 'produce', topic: 'status' } as const;
  const sketch: Sketch = {
    ...causeSketches['no-ack'],
    usual: [status, changes.withOutbox, produce, changes.mark],
    at: 0,
    differences: [differs.missing('topic', 'status')],
    steps: [does.record(), does.error(status), does.commit(rows.withOutbox), does.produce(), does.commit(rows.mark)],
  };
  expect(fittingCauses(sketch)).toEqual(['goes-on']);
});

describe('each sentence is about the input that it names', () => {
  const { order, call } = changes;
  const lacksRow = (id: string) => [{ ...differs.missing('table', 'orders'), item: [['id', id]] } as const];

  test('a lost reply does not explain the loss of the next input', () => {
    const sketch: Sketch = {
      ...causeSketches['stops-after-lost-reply'],
      usual: [order],
      more: { input: 1 },
      differences: lacksRow('e2'),
      steps: [
        does.record(),
        does.commit(rows.order),
        does.fault(order, 'lost-reply'),
        does.exit,
        does.record(1).slice(0, 2),
      ],
    };
    expect([suggestionFor(sketch), suggestionFor({ ...sketch, hasNoGroup: true })]).toMatchInlineSnapshot(`
      [
        null,
        "The service reads orders without a consumer group. The work of input 2 is missing, and after its restart the service did not read that record. Without a stored position, a consumer cannot resume where it stopped. Read through a consumer group that starts at the earliest offset (in Java and librdkafka, set group.id and auto.offset.reset=earliest), and commit each offset after its work. If you store offsets yourself, do so in the transaction of that work.",
      ]
    `);
  });

  test('a record that arrives while PostgreSQL is down is skipped, even if only a derived input shows that', () => {
    const server = (what: 'away' | 'back'): Step => ({ kind: 'server', server: 'postgres', what });
    const copy = does.record(1).with(0, { kind: 'input', index: 0, isRepeat: false, copy: 1 });
    const sketch: Sketch = {
      ...causeSketches.skipped,
      usual: [order, offset],
      more: {},
      differences: lacksRow('e1'),
      steps: [server('away'), does.record(), server('back'), copy, does.commit(rows.order), does.offset(2)],
    };
    expect(suggestionFor(sketch)).toMatchInlineSnapshot(
      `"The service read the record while PostgreSQL was down. The service then committed an offset past the record. COMMIT (INSERT orders) never took effect for this input. Commit that offset only after the work has succeeded, or after the record is dead-lettered. Until then, retry the record."`,
    );
  });

  test('the other requests of a fan-out belong to the same record', () => {
    const fanOut = { ...causeSketches['goes-on'], usual: [call, call, work, offset] };
    const rest = [does.call, does.commit(rows.work), does.offset()];
    const timeout = [does.fault(call, 'held'), ...Array<Step>(100).fill({ kind: 'decoded', source: '' })];
    const afterError: Sketch = { ...fanOut, steps: [does.record(), does.error(call), rest] };
    const afterTimeout: Sketch = {
      ...fanOut,
      kind: 'hold',
      steps: [does.record(), timeout, rest, does.service('killed')],
    };
    expect([afterError, afterTimeout].map(fittingCauses)).toEqual([['goes-on'], ['goes-on']]);
    expect(suggestionFor(afterError)).toMatchInlineSnapshot(
      `"POST to payments failed. POST to payments took effect for this input fewer than the 2 times that it does in the baseline. The service went on with COMMIT (UPDATE stock). Go on only after that request has succeeded. After an error status or a timeout, retry it, or leave the work unfinished for a later attempt."`,
    );
  });
});
