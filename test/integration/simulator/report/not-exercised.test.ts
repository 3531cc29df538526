import { afterAll, beforeAll, expect, test } from 'vitest';
import { LANGUAGES } from '../../../../src/common/model/text.ts';
import type { PgliteServer } from '../../../../src/servers/postgres/pglite/pglite-server.ts';
import { renderText } from '../../../../src/simulator/report/run-report/render.ts';
import { loadValidScenario, play } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';
import { actorWorld } from '../../../support/story.ts';

let server: PgliteServer;
beforeAll(() => {
  server = openServer();
});
afterAll(() => server.close());

test.each(LANGUAGES)('explains why an invariant was not checked and how to fix that, in %s', async (lang) => {
  const invariants = 'invariants: [one-row-per-event, key-order, effect-once, no-phantom-event, drained]';
  const yaml = actorWorld('  - A: SELECT 1\n    expect: {count: 1}', { rest: invariants });
  const report = { scenario: loadValidScenario(yaml), runs: [await play(server, yaml)] };
  const options = { target: 'acts', variant: null, lang };
  const printed = renderText({ ...report, options }, { columns: 80, color: 0, tables: 'none' });
  const end = printed.slice(printed.search(/^(What you saw|Итог)$/m));
  await expect(end).toMatchFileSnapshot(`not-exercised.${lang}.txt`);
});
