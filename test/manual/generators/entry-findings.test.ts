// `npm run generate:entry-findings` runs each service under `verify`, and stores the findings next to it.

import { writeFileSync } from 'node:fs';
import { test } from 'vitest';
import { verifyService } from '../../../src/index.ts';
import { type Findings, findingsFile, hashSources, serviceFile, serviceNames } from '../../support/entries/services.ts';

test.concurrent.for(serviceNames)('%s', async (name, { expect, signal }) => {
  const sources = hashSources(name);
  const result = await verifyService(serviceFile(name, 'service.yaml'), {
    // The stress schedule depends on timing, so its findings would differ between runs.
    stress: { milliseconds: 0 },
    workers: 3,
    // The services connect only to DATABASE_URL and KAFKA_BROKERS.
    allowDataRisks: true,
    signal,
  });
  console.log(result.text);
  expect(result.verdict, 'verify must reach a verdict').not.toBe('inconclusive');
  const bugs = result.bugs
    .filter((bug) => bug.severity === 'failed' || bug.code === 'needs-restart')
    .map((bug) => ({ code: bug.code, schedules: bug.schedules.toSorted() }))
    .sort((one, other) => JSON.stringify(one).localeCompare(JSON.stringify(other), 'en'));
  const hasFailure = result.bugs.some(({ severity }) => severity === 'failed');
  expect(hasFailure, 'a failure must come from a schedule').toBe(result.verdict === 'failed');
  const findings: Findings = { sources, verdict: result.verdict, bugs };
  writeFileSync(findingsFile(name), `${JSON.stringify(findings, null, 2)}\n`);
});
