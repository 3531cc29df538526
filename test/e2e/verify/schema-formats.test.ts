// @module-tag posix

// The same services with JSON, Avro and Protobuf. The last uses Confluent's client for Node.

import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { parseServiceFile } from '../../../src/verify/api/load-service.ts';
import type { Service } from '../../../src/verify/service-file/service.ts';
import { scheduleFinding } from '../../../src/verify/verdict/symptoms.ts';
import { verdictsOf } from '../../support/verify/shop.ts';
import { timeout, useOwnServer } from './own-server.ts';

const path = fileURLToPath(new URL('../../support/services/typed/service.yaml', import.meta.url));

const order = { id: '7d9f0c1e-3b1a-4c55-8e21-0a1b2c3d4e01', customer: 'anna', price: { cents: 3000, currency: 'EUR' } };
const records = {
  json: { value: order },
  avro: { value: order, schema: ['../avro/money.avsc', '../avro/order.avsc'] },
  protobuf: {
    bytes: { base64: 'CiQ3ZDlmMGMxZS0zYjFhLTRjNTUtOGUyMS0wYTFiMmMzZDRlMDESBGFubmEaBQi4FxAB' },
    schema: ['./money.proto', './order.proto'],
  },
};
type Format = keyof typeof records;

function desk(format: Format, variant: string, settings: object = {}): Service {
  const text = JSON.stringify({
    setup: ['./schema.sql'],
    processes: { desk: `exec "${process.execPath}" desk.mjs ${format} ${variant}` },
    input: [{ send: { topic: 'orders', key: 'anna', ...records[format] } }],
    ...settings,
  });
  const loaded = parseServiceFile({ path, text }, 'run');
  if (loaded.kind !== 'service') throw new Error(JSON.stringify(loaded.diagnostics));
  return { ...loaded.service, recoveryTimeout: 3000, watchTime: 0 };
}

describe('an event with a schema', { timeout: 3 * timeout }, () => {
  const { verify } = useOwnServer();

  async function judge(service: Service, schedule = '1a') {
    const verification = await verify(service, { replay: [schedule] });
    const differences = verification.results.flatMap((result) => scheduleFinding(result)?.differences ?? []);
    const fields = differences.flatMap((difference) => (difference.kind === 'changed' ? difference.fields : []));
    return {
      verdicts: verdictsOf(verification),
      fields: fields.map(({ field }) => field.replace('@schema', 'type')),
      outboxes: verification.baselineSummary?.outboxes,
    };
  }

  // 1a kills the service after its COMMIT, and 2a after its event.
  const cases = [
    { variant: 'direct', schedule: '2a', verdict: 'same', tags: [] },
    { variant: 'wrong-type', verdict: 'different', fields: ['value.type'], tags: [] },
    { variant: 'outbox', verdict: 'same', outboxes: ['outbox'], tags: ['slow'] },
    { variant: 'wrong-total', verdict: 'different', fields: ['value.total'], tags: ['slow'] },
    { variant: 'new-id', schedule: '2a', verdict: 'duplicated', tags: ['slow'] },
  ];
  for (const { variant, schedule = '1a', verdict, fields = [], outboxes = [], tags } of cases)
    test(`gets the verdict of its JSON in the service "${variant}"`, { tags }, async () => {
      const expected = { verdicts: { [verdict]: schedule }, fields, outboxes };
      for (const format of ['json', 'avro', 'protobuf'] as const)
        expect({ format, ...(await judge(desk(format, variant), schedule)) }).toEqual({ format, ...expected });
    });

  test('is written by a service that only looks up its descriptor, and ignored by field number', async () => {
    const settings = {
      env: { ONLY_LOOKS_UP: 'yes' },
      topics: { decisions: { schema: './decisions.proto' } },
      ignore: ['decisions.value.2'],
    };
    expect((await judge(desk('protobuf', 'wrong-total', settings))).verdicts).toEqual({ same: '1a' });
  });
});
