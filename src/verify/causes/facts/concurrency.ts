// Facts about inputs that overlap.

import type { RowChange } from '../../../common/model/sql.js';
import { groupBy } from '../../compare/groups.js';
import { attributeToInput } from '../../model/fault-timeline.js';
import { sharePartition } from '../../model/inputs.js';
import { isOverlapFeed } from '../../model/schedule.js';
import { writesAnyTable } from '../../model/side-effect.js';
import { type Fact, hasEffect, type Scene } from '../scene.js';
import { eventsDuringHold } from './faults.js';

/** Returns a differing table in which one row was written more often than a single input writes it. */
function findSharedRow({ origin, result, events }: Scene): string | undefined {
  const changes = events.flatMap((event) => (event.kind === 'commit' ? event.rows : []));
  return origin?.places.find((name) => {
    const columns = result.start?.tables.find((table) => table.name === name)?.columns ?? [];
    const keyOf = ({ before, after }: RowChange) =>
      JSON.stringify((before ?? after)?.filter((_, index) => columns[index]?.isKey));
    const changesByRow = groupBy(
      changes.filter(({ table }) => table === name),
      keyOf,
    );
    const writesPerInput = origin.operation.sites.filter(({ change }) => writesAnyTable(change, [name])).length;
    const isChanged = origin.differences.some(({ kind, place }) => kind === 'changed' && place.name === name);
    return isChanged && [...changesByRow.values()].some(({ length }) => length > writesPerInput);
  });
}

const isFailure = ({ finding, result }: Scene): boolean =>
  result.outcome.kind !== 'needs-restart' &&
  ['lost', 'half-done', 'doubled', 'different'].includes(finding?.diagnosis.name ?? '');

export const concurrencyFacts = {
  /** Every input was committed, but only values differ in a row that several of them wrote. */
  wrongSharedRow(scene) {
    const { origin, effect, summary } = scene;
    const differences = origin?.differences.filter(
      ({ place }) => place.kind === 'table' && !summary.outboxes.includes(place.name),
    );
    const isComplete =
      effect && origin?.surplusOf(effect) === 0 && differences?.every(({ kind }) => kind === 'changed');
    const name = isFailure(scene) && isComplete && findSharedRow(scene);
    return name ? { name } : false;
  },

  /** Both inputs of a race inserted a row, although neither does so after the other. */
  bothInserted(scene) {
    const { origin, effect, after, faultKind } = scene;
    const extra = origin?.differences.find(({ kind, place }) => kind === 'extra' && place.kind === 'table');
    const rowCount = after
      .flatMap((event) => (event.kind === 'commit' ? [event.rows] : []))
      .filter((rows) => rows.some(({ table, kind }) => table === extra?.place.name && kind === 'insert')).length;
    return isFailure(scene) && faultKind === 'delay' && effect && rowCount > 1 && extra && { name: extra.place.name };
  },

  sameInputTwice: ({
    result: {
      schedule: { feed },
    },
  }) => isOverlapFeed(feed) && new Set(feed.inputs).size < feed.inputs.length,

  /** Records of one partition were committed in another order than they have in it. */
  committedOutOfOrder(scene) {
    const { result, timeline, service } = scene;
    const { feed } = result.schedule;
    if (!isOverlapFeed(feed) || !isFailure(scene)) return false;
    const inputs = [...new Set(timeline.flatMap((event) => attributeToInput(event, feed, service) ?? []))];
    return inputs.some((input, index) =>
      inputs.slice(index + 1).some((earlier) => earlier < input && sharePartition(service, earlier, input)),
    );
  },

  eventsReordered({ finding }) {
    const [first] = finding?.differences ?? [];
    return finding?.diagnosis.name === 'reordered' && first?.kind === 'early' && { name: first.place.name };
  },

  /** Inputs arrived while a side effect was slow, and that side effect never happened for some of them. */
  droppedWhileSlow(scene) {
    const { faultKind, effect, after } = scene;
    const hasReceivedInput = eventsDuringHold(scene)?.some(({ kind }) => kind === 'fetched' || kind === 'response');
    return faultKind === 'stall' && hasReceivedInput && scene.isMissing && hasEffect(after, effect);
  },

  wrongCount: (scene) =>
    isFailure(scene) && scene.finding?.differences.some(({ count }) => count.found !== count.expected),
} satisfies Record<string, Fact>;
