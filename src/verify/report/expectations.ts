// Reports the results of the `expect` items.

import { assertDefined } from '../../common/base/assert.ts';
import { durationText } from '../../common/text/duration.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import type { CaseResult } from '../../simulator/report/reporters/result.ts';
import { qualifyStatement } from '../model/database-names.ts';
import { isViolation, type UnmetExpectation } from '../model/expectations.ts';
import { watchTimes } from '../model/timing.ts';
import { serviceLimits } from '../service-file/limits.ts';
import type { Expectation, ExpectedRow, QueryExpectation } from '../service-file/service.ts';
import type { ReportedVerification } from './verdict.ts';
import { ellipsize, type ReportView } from './view.ts';

const displayLimits = { sql: 200, row: 300 };
const orderByClause = /\border\s+by\b/i;
const plainYamlScalar = /^(?!(?:null|true|false|-)$)[\p{L}\w.-]+$/iu;

export function explainUnmetExpectations(unmet: readonly UnmetExpectation[], view: ReportView) {
  const { service, lang } = view;
  const words = view.words.expectations;
  const areAllViolations = unmet.every(isViolation);
  const evidence = unmet.flatMap((unmetEntry) => {
    const expectation = assertDefined(service.expect?.[unmetEntry.index], 'expectation');
    return [
      ...view.item(`${service.file}:${expectation.line}: ${expectationName(expectation, view)}`),
      ...problemTexts(expectation, unmetEntry, view).flatMap((text) => view.data(text)),
    ];
  });
  const lateWorkAdvice = { text: words.lateWork(durationText(watchTimes(service).baseline, lang)) };
  return {
    summary: areAllViolations ? words.violated(unmet.length) : words.invalid,
    evidence,
    advice: areAllViolations ? [lateWorkAdvice] : [],
  };
}

/** Creates one test case per item, or none if the baseline ended before they were checked. */
export function expectationCases({ baselineSummary, stoppedBy }: ReportedVerification, view: ReportView): CaseResult[] {
  const error = stoppedBy === 'interrupt' ? null : stoppedBy?.setupError;
  const unmet = error?.kind === 'unmet-expectations' ? error.unmet : [];
  if (!baselineSummary && unmet.length === 0) return [];
  return (view.service.expect ?? []).map((expectation, index) => {
    const name = escapeControlChars(`expect-${index + 1}: ${expectationName(expectation, view)}`);
    const testCase = { name, file: view.subject.invocation.target, snapshot: null };
    const problem = unmet.find((candidate) => candidate.index === index);
    if (!problem) return { ...testCase, status: 'passed', findings: [] };
    const text = problemTexts(expectation, problem, view).map(escapeControlChars).join('\n');
    const finding = { code: 'expectation', line: expectation.line, text, frame: [], causeKey: name } as const;
    return { ...testCase, status: isViolation(problem) ? 'failed' : 'invalid', findings: [finding] };
  });
}

function expectationName(expectation: Expectation, { words }: ReportView): string {
  if (expectation.kind === 'events') return words.expectations.topic(expectation.topic);
  if (expectation.kind === 'calls') {
    const { stub, route } = expectation;
    return words.expectations.stub([stub, route?.method, route?.path].filter(Boolean).join(' '));
  }
  return qualifyStatement(
    expectation.database,
    ellipsize(expectation.sql.replace(/\s+/g, ' ').trim(), displayLimits.sql),
  );
}

function problemTexts(expectation: Expectation, problem: UnmetExpectation, view: ReportView): string[] {
  const words = view.words.expectations;
  switch (problem.kind) {
    case 'events':
      return [words.eventCount(expectation.count, problem.count)];
    case 'calls':
      return [words.callCount(expectation.count, problem.count)];
    case 'rows':
      return expectation.kind === 'query' ? rowTexts(expectation, problem, view) : [];
    case 'error':
      return [words.error(problem.code, ellipsize(problem.message, displayLimits.row))];
    case 'timeout':
      return [words.timeout(durationText(serviceLimits.queryMilliseconds, view.lang))];
    case 'unknown-column':
      return [words.unknownColumn(problem.column, problem.columns.join(', '))];
    case 'column-count':
      return [words.columnCount(problem.count, problem.columns.join(', '))];
  }
}

function rowTexts(
  expected: QueryExpectation,
  { columns, rows, count, firstDifference }: Extract<UnmetExpectation, { kind: 'rows' }>,
  { words: { expectations: words } }: ReportView,
): string[] {
  const expectedRow = expected.rows?.[firstDifference];
  const foundRow = rows[firstDifference];
  const cellsToShow: ExpectedRow = expectedRow ?? columns.map((column) => ({ column, value: null }));
  const foundCells = cellsToShow.map((cell, cellIndex) => {
    const columnIndex = expectedRow && cell.column !== undefined ? columns.indexOf(cell.column) : cellIndex;
    return { ...cell, value: foundRow?.[columnIndex] ?? null };
  });
  const mayBeMisordered = count > 1 && count === expected.count && !orderByClause.test(expected.sql);
  const isCountQuery = count === 1 && columns.join() === 'count';
  const texts: string[] = [];
  if (count !== expected.count) texts.push(words.rowCount(expected.count, count));
  if (expectedRow) texts.push(words.expectedRow(firstDifference + 1, rowText(expectedRow)));
  if (foundRow) texts.push(words.foundRow(firstDifference + 1, rowText(foundCells)));
  if (mayBeMisordered) texts.push(words.needsOrder);
  if (!expected.rows && isCountQuery) texts.push(words.countMeansRows(expected.count));
  return texts;
}

/** Formats a row as it would be written under `rows`. */
function rowText(row: ExpectedRow): string {
  const quote = (text: string) => (plainYamlScalar.test(text) ? text : JSON.stringify(text));
  const cells = row.map(({ column, value }) => {
    const valueText = value === null ? '~' : quote(value);
    return column === undefined ? valueText : `${quote(column)}: ${valueText}`;
  });
  const text = ellipsize(cells.join(', '), displayLimits.row);
  return row[0]?.column === undefined ? `[${text}]` : `{ ${text} }`;
}
