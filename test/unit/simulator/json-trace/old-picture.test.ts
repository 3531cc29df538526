import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { assertDefined } from '../../../../src/common/base/assert.ts';
import type { FinalDocument, TraceDocument } from '../../../../src/simulator/json-trace/document.ts';
import { extractPictures } from '../../../../src/simulator/json-trace/pictures.ts';
import { readTraceDocument } from '../../../../src/simulator/json-trace/read-document.ts';
import { type Scene, sceneAt } from '../../../../src/simulator/picture/scene.ts';

const folder = 'test/compat/v0.1.0/traces';

function stored(file: string): TraceDocument {
  const read = readTraceDocument(readFileSync(`${folder}/${file}`));
  if ('problem' in read) throw new Error(read.problem.en);
  return read.document;
}

function stateOfScene({ tables, partitions, effects }: Scene) {
  return {
    tables: tables.map(({ database, name, rows }) => [database, name, rows.map(({ values }) => values)]),
    log: partitions.map(({ topic, partition, records, committed }) => ({
      at: `${topic}/${partition}`,
      records: records.map(({ offset, key }) => [offset, key]),
      committed: Object.fromEntries([...committed].map(([group, { offset }]) => [group, offset])),
    })),
    ledger: effects.map(({ effect, event, actor }) => ({ effect, event, actor })),
  };
}

function stateOfFinal({ tables, log, groups, ledger }: FinalDocument) {
  return {
    tables: Object.entries(tables).flatMap(([database, byName]) =>
      Object.entries(byName).map(([name, rows]) => [database, name, rows.map((row) => Object.values(row))]),
    ),
    log: Object.entries(log).flatMap(([topic, partitions]) =>
      Object.entries(partitions).map(([partition, records]) => ({
        at: `${topic}/${partition}`,
        records: records.map(({ offset, key }) => [offset, key]),
        committed: Object.fromEntries(
          Object.entries(groups).map(([group, topics]) => [group, topics[topic]?.[partition]?.committed ?? undefined]),
        ),
      })),
    ),
    ledger,
  };
}

describe('the picture of a trace of release v0.1.0', () => {
  it.each(readdirSync(folder))('%s has every step and ends in the final state', (file) => {
    const document = stored(file);
    const pictures = extractPictures(document);
    for (const [index, { steps, final }] of [document, ...document.branches].entries()) {
      const picture = assertDefined(pictures[index], 'picture');
      const { moments, cast } = picture;
      expect(stateOfScene(sceneAt(picture, moments.length))).toEqual(stateOfFinal(final));
      expect([...new Set(moments.map(({ step }) => step))]).toEqual(steps.map((step) => step.index));
      const named = moments.flatMap(({ actor, message }) => [actor, message?.to]);
      expect(named.filter((name) => name && !cast.some(({ id }) => id === name))).toEqual([]);
    }
  });

  it('shows the rows at the commit whose reply was lost', () => {
    const [picture] = extractPictures(stored('lesson-commit-lost-in-network.en.json'));
    expect(picture?.moments.filter(({ message }) => message?.differs)).toMatchObject([
      {
        message: { operation: 'commit', to: 'db:history', client: 'no-reply', server: 'done' },
        changes: [{ change: 'insert' }, { change: 'insert' }],
      },
    ]);
  });

  it('sends each statement to the database of its sender', () => {
    const [picture] = extractPictures(stored('lesson-relay-crash-after-ack.en.json'));
    const routes = picture?.moments.flatMap(({ actor, message }) => (message ? `${actor} ${message.to}` : []));
    expect([...new Set(routes)].sort()).toMatchInlineSnapshot(`
      [
        "history :kafka",
        "history db:history",
        "relay :kafka",
        "relay db:tickets",
        "ticket-service db:tickets",
      ]
    `);
  });

  it('undoes inserts, updates and deletes to find the initial rows', () => {
    const document = stored('lesson-commit-lost-in-network.en.json');
    const step = assertDefined(document.steps[0], 'step');
    const at = { database: 'shop', table: 'stock' };
    const rows = [
      { ...at, change: 'delete', before: { item: 'deleted' }, after: null },
      { ...at, change: 'update', before: { item: 'old' }, after: { item: 'new' } },
      { ...at, change: 'insert', before: null, after: { item: 'twice' } },
    ] as const;
    const [picture] = extractPictures({
      ...document,
      steps: [{ ...step, changes: { ...step.changes, rows } }],
      final: {
        ...document.final,
        tables: { shop: { stock: [{ item: 'twice' }, { item: 'new' }, { item: 'twice' }] } },
      },
    });
    expect(stateOfScene(sceneAt(assertDefined(picture, 'picture'), 0)).tables).toEqual([
      ['shop', 'stock', [['deleted'], ['twice'], ['old']]],
    ]);
  });
});
