// @module-tag posix

// A service that reads and writes Avro through the schema registry, with a real client.

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { parseServiceFile } from '../../../src/verify/api/load-service.ts';
import type { Service } from '../../../src/verify/service-file/service.ts';
import { scheduleFinding } from '../../../src/verify/verdict/symptoms.ts';
import { verdictsOf } from '../../support/verify/shop.ts';
import { timeout, useOwnServer } from './own-server.ts';

const path = fileURLToPath(new URL('../../support/services/avro/service.yaml', import.meta.url));

function billing(edit: (text: string) => string = (text) => text): Service {
  const text = edit(readFileSync(path, 'utf8')).replace('node ', `exec "${process.execPath}" `);
  const loaded = parseServiceFile({ path, text }, 'run');
  if (loaded.kind !== 'service') throw new Error(JSON.stringify(loaded.diagnostics));
  return { ...loaded.service, recoveryTimeout: 3000, watchTime: 0 };
}

describe.concurrent('a service that uses Avro', { timeout }, () => {
  const { verify } = useOwnServer();

  test('fails for a wrong field of its event', async () => {
    const { results } = await verify(
      billing((text) => text.replace(' fixed', '')),
      { replay: ['1a'] },
    );
    const differences = results.flatMap((result) => scheduleFinding(result)?.differences ?? []);
    expect(differences.filter(({ sink }) => sink.kind === 'topic')).toMatchObject([
      { sink: { name: 'invoices' }, fields: [{ field: 'value.total', found: '6000', expected: '3000' }] },
    ]);
  });

  test('passes although it registers its schema again after a restart', async () => {
    const verification = await verify(billing(), { replay: ['1a'] });
    const { faultPoints, outboxes } = verification.baselineSummary!;
    expect({ ...verdictsOf(verification), outboxes }).toEqual({
      same: '1a',
      outboxes: ['outbox'],
    });
    expect(faultPoints.filter(({ change }) => change.kind === 'call')).toEqual([]);
  });

  test('gets poison records without encoding, a permanent error for its event, and copies with new ids', {
    tags: 'slow',
  }, async () => {
    const verification = await verify(billing(), { replay: ['poison-3', 'poison-4', 'refusal-1', 'stress-1'] });
    expect(verdictsOf(verification)).toEqual({ contains: 'poison-3 poison-4', blocks: 'refusal-1', same: 'stress-1' });
    expect(verification.results.at(-1)?.schedule.workload).toMatchObject({ summary: { canUseCopies: true } });
  });
});
