import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { inFolder, program } from '../../../../support/cli.ts';

const records = (count: number) => `value: { event_id: e, padding: ${'x'.repeat(10_000)} }, count: ${count}`;

test.each([
  [
    'a step sends',
    '',
    `{ P: { produce: { topic: orders, ${records(100_000)} } } }`,
    'The run is inconclusive. line 3: step 1 was stopped',
  ],
  ['a topic starts with', `records: [{ ${records(20_000)} }]`, '{ advance: 1s }', 'inbox-sim: s.yaml: topics: orders'],
])('the memory limit counts the records that %s, although no SQL runs', (_, topicKeys, step, place) =>
  inFolder(async (cwd) => {
    const topics = `topics: { orders: { partitions: 1, ${topicKeys} } }`;
    writeFileSync(join(cwd, 's.yaml'), `id: s\n${topics}\nsteps: [${step}]\ninvariants: [drained]`);
    const { code, out, err } = await program(['run', 's.yaml', '--memory-limit', '300'], { cwd });
    expect([code, (err + out.slice(out.indexOf('The run is'))).replace(/\s+/g, ' ')]).toEqual([
      3,
      `${place}: inbox-sim used more than 300 MiB of memory (--memory-limit raises the limit) `,
    ]);
  }),
);
