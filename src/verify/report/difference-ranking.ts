// Orders the differences of a schedule by how much they tell the reader.

import type { Difference } from '../compare/difference.ts';
import type { BaselineSummary, ScheduleResult } from '../model/result.ts';
import { findBugOrigin } from '../origin/bug-origin.ts';
import { isRowWithoutInputData } from '../origin/difference-inputs.ts';
import type { Service } from '../service-file/service.ts';
import { reportedDifferences, scheduleFinding } from '../verdict/symptoms.ts';
import type { ReportView } from './view.ts';

/** Sorts the differences by relevance, starting with those at the origin if they spread to a consumer. */
export function rankDifferences(
  result: ScheduleResult,
  baselineSummary: BaselineSummary,
  { service }: ReportView,
): Difference[] {
  // A warning lists its most telling difference first.
  if (!scheduleFinding(result)) return [...reportedDifferences(result)];
  const origin = findBugOrigin(result, baselineSummary, service);
  const originDifferences = origin?.reachesConsumer ? origin.differences : [];
  const rankedDifferences = [
    ...sortByRelevance(originDifferences, baselineSummary, service),
    ...sortByRelevance(scheduleFinding(result)?.differences ?? [], baselineSummary, service),
  ];
  return [...new Set(rankedDifferences)];
}

/** The most informative differences come first. */
const relevanceRanks = {
  changedAmount: 0,
  changedValue: 1,
  businessRow: 2,
  rowWithoutInputData: 3,
  eventOrCall: 4,
  changedUuidOrTime: 5,
  bookkeepingRow: 6,
};

function sortByRelevance(
  differences: readonly Difference[],
  { inboxes, outboxes, bookkeeping = [] }: BaselineSummary,
  service: Service,
): Difference[] {
  const rankOf = (difference: Difference) => {
    if ([...inboxes, ...outboxes, ...bookkeeping].includes(difference.sink.name)) return relevanceRanks.bookkeepingRow;
    if (isRowWithoutInputData(difference, service)) return relevanceRanks.rowWithoutInputData;
    if (difference.kind !== 'changed')
      return difference.sink.kind === 'table' ? relevanceRanks.businessRow : relevanceRanks.eventOrCall;
    const values = difference.fields.map(({ found }) => found).filter((value) => !isOpaque(value));
    if (values.length === 0) return relevanceRanks.changedUuidOrTime;
    const hasNumber = values.some((value) => value !== null && !Number.isNaN(Number(value)));
    return hasNumber ? relevanceRanks.changedAmount : relevanceRanks.changedValue;
  };
  return differences.toSorted((one, other) => rankOf(one) - rankOf(other));
}

const uuid = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i;
const timestampStart = /^\d{4}-\d\d-\d\d[ T]\d\d:/i;

export const isOpaque = (value: string | null): boolean =>
  value !== null && (uuid.test(value) || timestampStart.test(value));
