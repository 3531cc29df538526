import { describe, expect, test } from 'vitest';
import { wordings } from '../../../../src/simulator/messages/wordings.ts';
import { evidenceNotes } from '../../../../src/simulator/report/findings/evidence-notes.ts';
import { runStory } from './warnings/stories.ts';

const story = (steps: string) => `id: story
databases: { shop: { schema: "CREATE TABLE seen (event_id text); CREATE TABLE total (n int)" } }
topics:
  orders:
    partitions: 1
    config: { cleanup.policy: "compact,delete", segment.ms: 1000 }
    records: [{ key: k, value: { event_id: e1 } }]
  out: { partitions: 1 }
invariants:
  - once-per-fact: { name: row, table: shop.seen, fact: event_id, topic: orders }
  - once-per-fact: { name: call, effect: email, fact: event_id, topic: orders }
  - once-per-fact: { name: record, output: out, fact: event_id, topic: orders }
  - copy-matches-source: { copy: shop.seen, topic: orders, key: event_id }
  - counter-matches-events: { counter: shop.total.n, topic: orders }
processes: { a: { program: poller, database: shop, code: "effect email" } }
steps: [${steps}]
`;

const produce = (key: string) => `{ P: { produce: { topic: orders, key: ${key}, value: { event_id: e2 } } } }`;

describe.each([
  ['is in the log', '{ advance: 1s }'],
  ['was deleted', '{ delete-records: { topic: orders, partition: 0, before: 1 } }'],
  ['was compacted', `${produce('k')}, { advance: 5m }, ${produce('other')}, { advance: 5m }`],
])('a record that %s', (_, steps) => {
  test('is described truthfully by each data invariant', async () => {
    const { runs } = await runStory(story(steps));
    const firstPieces = runs.flatMap(({ invariants }) => invariants.flatMap(({ evidence }) => evidence.slice(0, 1)));
    const sentences = [wordings.en, wordings.ru].flatMap(({ evidence }) =>
      firstPieces.map(({ code, args, shownArgs }) => evidence[code](args, shownArgs)),
    );
    expect(sentences).toMatchSnapshot();
    expect(evidenceNotes(runs, 'story.yaml')).toBe('');
  });
});
