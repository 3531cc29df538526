import { expect } from 'vitest';
import { assertDefined } from '../../src/common/base/assert.ts';
import type { FinalDocument, TraceDocument } from '../../src/simulator/json-trace/document.ts';
import type { Picture } from '../../src/simulator/picture/picture.ts';
import { sceneAt } from '../../src/simulator/picture/scene.ts';

/** Checks each branch's picture against the rest of the trace. */
export function expectPicturesToFit(document: TraceDocument): void {
  for (const branch of [document, ...document.branches]) {
    const picture = assertDefined(branch.picture, 'a picture');
    const { moments, cast } = picture;
    expect(foldedState(picture)).toEqual(finalState(branch.final));
    expect([...new Set(moments.map(({ step }) => step))]).toEqual(branch.steps.map(({ index }) => index));
    const named = moments.flatMap(({ actor, message }) => [actor, message?.to]);
    expect(named.filter((name) => name && !cast.some(({ id }) => id === name))).toEqual([]);
    const misplacedRows = moments.filter(({ actor, message, changes }) =>
      changes.some((change) => change.kind === 'row' && `db:${change.database}` !== (message?.to ?? actor)),
    );
    expect(misplacedRows).toEqual([]);
  }
}

function foldedState(picture: Picture) {
  const { tables, partitions, effects } = sceneAt(picture, picture.moments.length);
  return {
    tables: new Map(
      tables.map(({ database, name, rows }) => [`${database}.${name}`, rows.map(({ values }) => values)]),
    ),
    log: new Map(
      partitions.map(({ topic, partition, records }) => [
        `${topic}-${partition}`,
        records.map(({ offset, key }) => [offset, key]),
      ]),
    ),
    offsets: partitions
      .flatMap(({ topic, partition, committed }) =>
        [...committed].map(([group, { offset }]) => `${group} ${topic}-${partition} ${offset}`),
      )
      .sort(),
    ledger: effects.map(({ effect, event, actor }) => ({ effect, event, actor })),
  };
}

function finalState({ tables, log, groups, ledger }: FinalDocument) {
  return {
    tables: new Map(flatten(tables, '.').map(([name, rows]) => [name, rows.map(Object.values)])),
    log: new Map(flatten(log, '-').map(([name, records]) => [name, records.map(({ offset, key }) => [offset, key])])),
    offsets: Object.entries(groups)
      .flatMap(([group, topics]) =>
        flatten(topics, '-').flatMap(([name, { committed }]) =>
          committed === null ? [] : `${group} ${name} ${committed}`,
        ),
      )
      .sort(),
    ledger,
  };
}

function flatten<T>(nested: Record<string, Record<string, T>>, separator: string) {
  return Object.entries(nested).flatMap(([outer, inner]) =>
    Object.entries(inner).map(([name, value]) => [outer + separator + name, value] as const),
  );
}
