import { describe, expect, test } from 'vitest';
import { emptyComparisonSummary, type ScheduleResult } from '../../../../src/verify/model/result.ts';
import { buildBugEntry } from '../../../../src/verify/report/bug-entry.ts';
import { findStaleKnownBugs, verificationStatus } from '../../../../src/verify/report/verdict.ts';
import { ReportView } from '../../../../src/verify/report/view.ts';
import type { KnownBug } from '../../../../src/verify/service-file/service.ts';
import { groupIntoBugs } from '../../../../src/verify/verdict/bugs.ts';
import { toKnownBug } from '../../../../src/verify/verdict/known.ts';
import { causeSketches } from '../../../support/verify/cause-sketches.ts';
import { differs, made, ofFile } from '../../../support/verify/result-fixtures.ts';
import { sketches } from '../../../support/verify/sketches.ts';

const { result: afterError, baselineSummary } = made(sketches.skipped);
const afterKill = made({ ...sketches['offset-first'], id: '2a' }).result;
const item: KnownBug = { is: ['lost'], in: ['stock'], after: ['kill', 'error'] };

function report(results: ScheduleResult[], known: KnownBug[], language: 'en' | 'ru' = 'en') {
  const subject = { ...ofFile, service: { ...ofFile.service, known } };
  const schedules = results.map(({ schedule }) => schedule);
  const verification = { baselineSummary, results, schedules, stoppedBy: null, ...emptyComparisonSummary };
  const entries = groupIntoBugs(results, baselineSummary, subject.service).map((bug) => {
    const { sentence, facts } = buildBugEntry(bug, baselineSummary, new ReportView(subject, language));
    return { severity: bug.severity, sentence, lines: facts.find(({ key }) => key === 'accept')?.lines ?? [] };
  });
  return {
    status: verificationStatus(verification, subject),
    unused: findStaleKnownBugs(verification, subject),
    entries,
  };
}

describe('an item that lists the symptoms of two bugs', () => {
  test.each([
    ['en', 'The same item in "known" also accepts: Lost in stock'],
    ['ru', 'Та же строка в known принимает также:'],
  ] as const)('accepts both, and each entry names the other in %s', (language, text) => {
    const naming = (id: string) => ({
      severity: 'known',
      sentence: expect.stringMatching(`${text}.* \\(${id}\\)\\.$`),
    });
    expect(report([afterError, afterKill], [item], language)).toMatchObject({
      status: 'passed',
      entries: [naming('2a'), naming('1d')],
    });
  });

  test('names no other entry if only one bug occurs', () => {
    expect(report([afterError], [item]).entries[0]?.sentence).not.toContain('also accepts');
  });

  test('does not make a narrower item unused', () => {
    expect(report([afterError, afterKill], [item, { ...item, after: ['kill'] }]).unused).toEqual([]);
  });
});

test('a bug stays known in the schedules that an item lists, and fails in the others', () => {
  const duplicate = made(sketches['no-inbox']).result;
  const workload = { way: 'late-copy', input: 0 } as const;
  const lateCopy = (...tables: string[]): ScheduleResult => ({
    ...made({ ...sketches['no-inbox'], differences: tables.map((name) => differs.extra('table', name)) }).result,
    schedule: { id: 'late-copy-1', kind: 'late-copy', workload, faults: [] },
  });
  const severities = (other: ScheduleResult, after: KnownBug['after']) =>
    report([duplicate, other], [{ is: ['duplicated'], in: ['stock'], after }]).entries.map(({ severity }) => severity);
  expect([
    severities(lateCopy('stock'), ['kill', 'repeat']),
    severities(lateCopy('stock'), ['kill']),
    severities(lateCopy('stock', 'audit'), ['kill', 'repeat']),
  ]).toEqual([['known'], ['failed', 'known'], ['failed', 'known']]);
});

describe('an unused item with another outcome', () => {
  const stuck: KnownBug = { ...item, is: ['stuck'] };

  test.each([
    ['en', 'replaces the item with "is: stuck", if that is the same bug'],
    ['ru', 'заменяет строку с «is: stuck», если это тот же баг'],
  ] as const)('accepts nothing, and its replacement is printed in %s', (language, comment) => {
    expect(report([afterError], [stuck], language)).toMatchObject({
      status: 'failed',
      entries: [{ lines: [`- { is: lost, in: stock, after: [kill, error] } # ${comment}`] }],
    });
  });

  test.each<[string, Partial<KnownBug>]>([
    ['table', { in: ['refunds'] }],
    ['trigger', { after: ['kill'] }],
  ])('gets no replacement if its %s differs too', (_, changed) => {
    expect(report([afterError], [{ ...stuck, ...changed }]).entries).toMatchObject([
      { lines: ['- { is: lost, in: stock, after: error }'] },
    ]);
  });
});

test('an item that accepts a bug gets no replacement for another outcome', () => {
  const duplicate = made(sketches['no-inbox']).result;
  expect(report([duplicate, afterError], [item]).entries[0]?.lines).toEqual([
    '- { is: duplicated, in: stock, after: kill }',
  ]);
});

test('a suggested line names the schedules of another bug that it accepts too', () => {
  const { result } = made({
    ...causeSketches['commits-on-exit'],
    id: '3d',
    differences: [differs.missing('table', 'stock')],
  });
  expect(report([afterError, result], []).entries.flatMap(({ lines }) => lines)).toEqual([
    '- { is: lost, in: stock, after: error } # also accepts 3d',
    '- { is: lost, in: stock, after: error } # also accepts 1d',
  ]);
});

test.each(Object.entries(causeSketches))('the suggested lines accept %s', (_, sketch) => {
  const { result, baselineSummary: summary } = made(sketch);
  const [bug] = groupIntoBugs([result], summary, ofFile.service);
  const known = bug?.suggestions.map((suggestion) => suggestion.item) ?? [];
  const [accepted] = groupIntoBugs([result], summary, { ...ofFile.service, known });
  expect(accepted?.severity).toBe(toKnownBug([result]) ? 'known' : 'warning');
});
