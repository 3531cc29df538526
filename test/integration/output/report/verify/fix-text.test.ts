import { describe, expect, test } from 'vitest';
import { findCause } from '../../../../../src/output/report/verify/cause.js';
import { lessonByFix, type SuggestedFix } from '../../../../../src/output/report/verify/fix-lessons.js';
import { appliesTo, fixText, wordFix } from '../../../../../src/output/report/verify/fix-text.js';
import { ReportView } from '../../../../../src/output/report/verify/view.js';
import type { OperationFacts } from '../../../../../src/output/wording/en/verify-fixes.js';
import type { FaultPoint } from '../../../../../src/verify/model/schedule.js';
import {
  changes,
  differs,
  does,
  made,
  ofFile,
  rows,
  type Sketch,
  sitesOf,
} from '../../../../support/verify/result-fixtures.js';
import { sketches } from '../../../../support/verify/sketches.js';

type Fact = keyof OperationFacts;

/** The words that are true only of an operation with this fact. */
const termsByFact: Record<Fact, RegExp> = {
  commits:
    /[Tt]ransaction|database|[Rr]oll ?back|[Тт]ранзакци|баз[аеуы]|[Оо]ткат|\b(COMMIT|INSERT|UPDATE|SELECT|ORDER BY|OFFSET|LISTEN|SQLSTATE)\b/,
  writesInbox: /inbox/,
  usesOutbox: /outbox|[Rr]elay/,
  consumes: /[Oo]ffset|partition|партици/,
  readsSlot: /slot|replication|слот|репликаци/,
};
const factNames = Object.keys(termsByFact) as Fact[];

/** What a fix may name although the operation lacks it: what it advises adding, or what its finding itself proves. */
const exemptions: Partial<Record<SuggestedFix, readonly Fact[]>> = {
  'no-inbox': ['writesInbox'],
  'kafka-transaction': ['writesInbox'],
  'marker-outside': ['writesInbox'],
  'dual-write': ['usesOutbox'],
  // A relay reads the database even if it never writes to it.
  'batch-order': ['commits'],
  cursor: ['commits'],
  // The run read an aborted Kafka transaction.
  'read-uncommitted': ['commits', 'consumes'],
  // The reader of a replication slot is a relay, with or without an outbox.
  'confirms-first': ['usesOutbox', 'commits'],
  'starts-ahead': ['usesOutbox'],
  'silent-stream': ['usesOutbox'],
  // The fault or the finding is about a consumer's position.
  'starts-at-latest': ['consumes'],
  'ignores-offset': ['consumes'],
  'offset-not-reset': ['consumes'],
  'resets-to-latest': ['consumes'],
  'awaits-deleted-offset': ['consumes'],
};

const factCombinations = Array.from({ length: 2 ** factNames.length }, (_, bits) => {
  const entries = factNames.map((fact, index) => [fact, (bits & (1 << index)) !== 0]);
  return Object.fromEntries(entries) as OperationFacts;
});

test.each(['en', 'ru'] as const)('no fix in %s names something that the operation does not have', (lang) => {
  const view = new ReportView(ofFile, lang);
  const falseTerms = (Object.keys(lessonByFix) as SuggestedFix[]).flatMap((fix) =>
    factCombinations
      .filter((facts) => appliesTo(fix, facts))
      .flatMap((facts) => {
        const lackedFacts = factNames.filter((fact) => !facts[fact] && !exemptions[fix]?.includes(fact));
        return lackedFacts.flatMap((fact) => termsByFact[fact].exec(wordFix(fix, facts, view))?.[0] ?? []);
      })
      .map((term) => `${fix}: ${term}`),
  );
  expect([...new Set(falseTerms)]).toEqual([]);
});

function suggestionFor(sketch: Sketch, otherSites: readonly FaultPoint[] = []): string | null {
  const { result, baselineSummary } = made(sketch);
  const summary = { ...baselineSummary, sites: [...baselineSummary.sites, ...otherSites] };
  const fix = findCause(result, summary, ofFile);
  return fix && fixText(fix, result, summary, new ReportView(ofFile, 'en'));
}

describe('a consumer that commits its offset before its send is told to wait for the acknowledgment', () => {
  const sketch: Sketch = {
    ...sketches['offset-first'],
    usual: [changes.offset, changes.produce],
    differences: [differs.missing('topic', 'order-events')],
  };

  test.each([
    ['if it has no database', []],
    ['if only another input writes to the database', sitesOf([changes.work, changes.offset], 1)],
  ])('%s', (_, otherSites) => {
    expect(suggestionFor(sketch, otherSites)).toBe(
      'The offset was committed before the outgoing message was acknowledged, either explicitly or by auto-commit. For at-least-once delivery, wait for the acknowledgment, and then commit the offset.',
    );
  });
});

test('a split transaction without an inbox is described without one', () => {
  const sketch: Sketch = {
    ...sketches['marker-first'],
    usual: [changes.order, changes.work, changes.offset],
    steps: [does.record(), does.commit(rows.order), does.service('killed', 'restarted'), does.fetch(), does.offset()],
  };
  expect(suggestionFor(sketch)).toBe(
    'Likely cause: a split transaction. Part of the data is committed first, so a failure leaves the rest undone, and a retry may treat the input as processed. Write everything in one transaction.',
  );
});

test('a fix about SQL is not suggested for an operation that only sends', () => {
  const sketch: Sketch = {
    ...sketches['marker-outside'],
    usual: [changes.produce, changes.offset],
    differences: [differs.missing('topic', 'order-events')],
  };
  expect(suggestionFor(sketch)).toBeNull();
});

test('a business table that deduplicates is not called an inbox', () => {
  const { result, baselineSummary } = made(sketches['partly-deduplicated']);
  const causeWith = (bookkeeping: string[]) =>
    findCause(result, { ...baselineSummary, inboxes: ['orders'], bookkeeping }, ofFile);
  expect([causeWith(['orders']), causeWith([])]).toEqual(['inbox-ignored', 'partly-deduplicated']);
});
