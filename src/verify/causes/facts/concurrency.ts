// Facts about inputs that overlap.

import type { RowChange } from '../../../common/model/sql.ts';
import { attributeToInput } from '../../model/fault-timeline.ts';
import { sharePartition } from '../../model/inputs.ts';
import { isOverlapWorkload } from '../../model/schedule.ts';
import { writesAnyTable } from '../../model/side-effect.ts';
import { type CauseContext, type Fact, hasEffect } from '../cause-context.ts';
import { eventsDuringHold } from './faults.ts';

/** Returns a differing table in which one row was written more often than a single input writes it. */
function findSharedRow({ origin, result, events }: CauseContext): string | undefined {
  const changes = events.flatMap((event) => (event.kind === 'commit' ? event.rows : []));
  return origin?.sinks.find((name) => {
    const columns = result.start?.tables.find((table) => table.name === name)?.columns ?? [];
    const keyOf = ({ before, after }: RowChange) =>
      JSON.stringify((before ?? after)?.filter((_, index) => columns[index]?.isKey));
    const changesByRow = Map.groupBy(
      changes.filter(({ table }) => table === name),
      keyOf,
    );
    const writesPerInput = origin.operation.faultPoints.filter(({ change }) => writesAnyTable(change, [name])).length;
    const isChanged = origin.differences.some(({ kind, sink }) => kind === 'changed' && sink.name === name);
    return isChanged && [...changesByRow.values()].some(({ length }) => length > writesPerInput);
  });
}

const isFailure = ({ finding, result }: CauseContext): boolean =>
  result.outcome.kind !== 'needs-restart' &&
  ['lost', 'half-done', 'duplicated', 'different'].includes(finding?.diagnosis.name ?? '');

export const concurrencyFacts = {
  /** Every input was committed, but only values differ in a row that several of them wrote. */
  wrongSharedRow(context) {
    const { origin, effect, summary } = context;
    const differences = origin?.differences.filter(
      ({ sink }) => sink.kind === 'table' && !summary.outboxes.includes(sink.name),
    );
    const isComplete =
      effect && origin?.surplusOf(effect) === 0 && differences?.every(({ kind }) => kind === 'changed');
    const name = isFailure(context) && isComplete && findSharedRow(context);
    return name ? { name } : false;
  },

  /** Both inputs of a race inserted a row, although neither does so after the other. */
  bothInserted(context) {
    const { origin, effect, after, faultKind } = context;
    const extra = origin?.differences.find(({ kind, sink }) => kind === 'extra' && sink.kind === 'table');
    const rowCount = after
      .flatMap((event) => (event.kind === 'commit' ? [event.rows] : []))
      .filter((rows) => rows.some(({ table, kind }) => table === extra?.sink.name && kind === 'insert')).length;
    return isFailure(context) && faultKind === 'delay' && effect && rowCount > 1 && extra && { name: extra.sink.name };
  },

  sameInputTwice: ({
    result: {
      schedule: { workload },
    },
  }) => isOverlapWorkload(workload) && new Set(workload.inputs).size < workload.inputs.length,

  /** Records of one partition were committed in another order than they have in it. */
  committedOutOfOrder(context) {
    const { result, timeline, service } = context;
    const { workload } = result.schedule;
    if (!isOverlapWorkload(workload) || !isFailure(context)) return false;
    const inputs = [...new Set(timeline.flatMap((event) => attributeToInput(event, workload, service) ?? []))];
    return inputs.some((input, index) =>
      inputs.slice(index + 1).some((earlier) => earlier < input && sharePartition(service, earlier, input)),
    );
  },

  eventsReordered({ finding }) {
    const [first] = finding?.differences ?? [];
    return finding?.diagnosis.name === 'reordered' && first?.kind === 'early' && { name: first.sink.name };
  },

  /** Inputs arrived while a side effect was slow, and that side effect never happened for some of them. */
  droppedWhileSlow(context) {
    const { faultKind, effect, after } = context;
    const hasReceivedInput = eventsDuringHold(context)?.some(({ kind }) => kind === 'fetched' || kind === 'response');
    return faultKind === 'stall' && hasReceivedInput && context.isMissing && hasEffect(after, effect);
  },

  wrongCount: (context) =>
    isFailure(context) && context.finding?.differences.some(({ count }) => count.found !== count.expected),
} satisfies Record<string, Fact>;
