import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { overallVerdict } from '../../../../src/simulator/engine/run.ts';
import { traceDocument } from '../../../../src/simulator/report/json-trace.ts';
import { renderSnapshot } from '../../../../src/simulator/stored/snapshot/snapshot.ts';
import { runCached } from '../../../support/cached-run.ts';
import { expectPicturesToFit } from '../../../support/picture.ts';
import { openServer } from '../../../support/server.ts';
import { realFailures } from '../../../support/suite.ts';

const server = openServer();
afterAll(() => server.close());

test.each(realFailures())('$name', async (suiteCase) => {
  const { name, scenario, variant } = suiteCase;
  const runs = await runCached(scenario, variant, server, { withPicture: true });
  expectPicturesToFit(traceDocument({ scenario, runs, options: { target: name, variant, lang: 'en' } }));
  expect(overallVerdict(runs)).toBe('as-expected');
  // test/compat compares the snapshots of its own copies.
  if (name.startsWith('case-')) return;
  const snapshot = fileURLToPath(new URL(`__snapshots__/${name}.txt`, import.meta.url));
  await expect(renderSnapshot(suiteCase, runs)).toMatchFileSnapshot(snapshot);
});
