import { afterAll, expect, test } from 'vitest';
import { openServer } from '../../../support/server.ts';
import { send, shop, verdictTexts } from '../../../support/shop.ts';

const server = openServer();
afterAll(() => server.close());

test.each<[string, (actor: string, event: string) => string]>([
  ['rows', (actor, event) => `${actor}: INSERT INTO done VALUES ('${event}')`],
  ['outside calls', (actor) => `${actor}: { effect: mail }`],
  ['outcomes', (actor) => `{ ${actor}: SELECT 1, concludes: applied }`],
])('key-order follows an event through a retry topic by %s', async (kind, apply) => {
  const judge = (...steps: string[]) => {
    const text = shop('key-order', [
      send('e1'),
      send('e2'),
      'C: fetch',
      send('e1', '', 'retry'),
      'C: fetch',
      'R: fetch',
      ...steps,
    ]);
    return verdictTexts(server, kind === 'outcomes' ? text.replace('roles: { effect: done }', '') : text);
  };
  expect(await judge(apply('C', 'e2'), apply('R', 'e1'))).toEqual([
    'violated',
    'e1 went through topic retry and was applied after e2, although it happened first; both have the key k.',
  ]);
  expect(await judge(apply('R', 'e1'), apply('C', 'e2'), apply('R', 'e1'))).toEqual(['holds']);
});
