// The stored state as lines, once from the trace and once from the page, so that a failure is a readable diff.

import type { Locator } from 'playwright-core';
import type { FinalDocument } from '../../../src/simulator/json-trace/document.ts';

export function finalState({ tables, log, groups, ledger }: FinalDocument): string[] {
  const renderAll = <T>(byName: Readonly<Record<string, T>>, lines: (name: string, value: T) => string[]) =>
    Object.entries(byName).flatMap(([name, value]) => lines(name, value));
  return [
    ...renderAll(tables, (database, byName) =>
      renderAll(byName, (table, rows) =>
        rows.map((row) => `row ${database} ${table} ${JSON.stringify(Object.values(row))}`),
      ),
    ),
    ...renderAll(log, (topic, partitions) =>
      renderAll(partitions, (partition, records) =>
        records.map(({ offset }) => `record ${topic} ${partition} ${offset}`),
      ),
    ),
    ...renderAll(groups, (group, topics) =>
      renderAll(topics, (topic, partitions) =>
        renderAll(partitions, (partition, { committed }) =>
          committed === null ? [] : [`committed ${topic} ${partition} ${group} ${committed}`],
        ),
      ),
    ),
    ...ledger.map(({ effect, event }) => `effect ${effect} ${event ?? ''}`),
  ].sort();
}

/** Unfolds long tables and logs first. */
export async function shownState(place: Locator): Promise<string[]> {
  const folded = place.locator('button[data-show-all][aria-expanded=false]');
  while ((await folded.count()) > 0) await folded.first().click();
  return place.evaluate((root) => {
    const lines = (kind: string, selector: string, keys: string[]) =>
      [...root.querySelectorAll(selector)].map((element) =>
        [kind, ...keys.map((key) => element.closest(`[data-${key}]`)?.getAttribute(`data-${key}`))].join(' '),
      );
    return [
      ...lines('row', '[data-row]', ['database', 'table', 'row']),
      ...lines('record', '[data-record]', ['topic', 'partition', 'record']),
      ...lines('committed', '[data-pin=committed]', ['topic', 'partition', 'owner', 'offset']),
      ...lines('effect', '[data-effect]', ['effect', 'event']),
    ].sort();
  });
}
