import { afterAll, expect, test } from 'vitest';
import { play } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';

const server = openServer();
afterAll(() => server.close());

const send = (actor: string, id: string, keys = '') =>
  `  - ${actor}: { produce: { topic: t, value: { event_id: ${id} }, ${keys} } }`;

test.each([
  [
    true,
    [
      ['first', 'c', 'f'],
      ['a', 'd', 'e'],
      ['b', 'g'],
    ],
  ],
  [false, [['first', 'a', 'b', 'c', 'f', 'g'], [], ['d', 'e']]],
])('with spread: %s, the partitions hold %j', async (spread, expected) => {
  const { world } = await play(
    server,
    `id: spread
topics: { t: { partitions: 3, spread: ${spread}, records: [{ value: { event_id: first } }] } }
steps:
${send('web', 'a')}
${send('app', 'b')}
  - restart: web
${send('web', 'c')}
${send('web', 'd', 'key: k')}
${send('app', 'e', 'key: k')}
${send('app', 'f', 'partition: 0')}
${send('web', 'g')}
`,
  );
  expect(world.partitions.get('t')?.map(({ records }) => records.map(({ event }) => event))).toEqual(expected);
});
