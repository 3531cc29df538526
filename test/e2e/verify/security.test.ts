// @module-tag posix

import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { parseServiceFile } from '../../../src/verify/api/load-service.ts';
import { timeout, useOwnServer } from './own-server.ts';

const path = fileURLToPath(new URL('service.yaml', import.meta.url));
const shop = fileURLToPath(new URL('../../support/services/shop.mjs', import.meta.url));
const input = [{ send: { topic: 'orders', value: { id: 'e1', product: 'tea', amount: 2 } } }];

const kafkaSecurity = (sasl: object = {}) =>
  JSON.stringify({
    ssl: true,
    sasl: { mechanism: 'scram-sha-512', username: '${kafka.username}', password: '${kafka.password}', ...sasl },
  });
const secure = {
  KAFKA_SECURITY: kafkaSecurity(),
  DATABASE_URL: '${postgres.url}?sslmode=require',
  NODE_EXTRA_CA_CERTS: '${tls.ca}',
};

function load(mode: string, keys: object) {
  const processes = { shop: `exec "${process.execPath}" "${shop}" ${mode}` };
  const text = JSON.stringify({ processes, input, 'recovery-timeout': '2s', ...keys });
  const loaded = parseServiceFile({ path, text }, 'run');
  if (loaded.kind !== 'service') throw new Error(JSON.stringify(loaded.diagnostics));
  return loaded.service;
}

describe.concurrent('with SASL and TLS', { timeout, tags: 'slow' }, () => {
  const { verify, verdicts } = useOwnServer();
  const schedules = '1a 1b 1c 1d 2a 2c twice';

  test.each(['right', 'no-inbox'])('the service %s gets the same verdicts as without', async (mode) => {
    const [plain, secured] = await Promise.all([
      verdicts(load(mode, {}), schedules),
      verdicts(load(mode, { env: secure }), schedules),
    ]);
    expect(secured).toEqual(plain);
    expect(JSON.stringify(secured).includes('duplicated')).toBe(mode === 'no-inbox');
  });

  test('a service logs in with the credentials of its file', async () => {
    const kafka = { username: 'billing', password: 'hunter2' };
    const service = load('right', { kafka, env: { ...secure, KAFKA_SECURITY: kafkaSecurity(kafka) } });
    expect(await verdicts(service, '1a')).toEqual(await verdicts(load('right', {}), '1a'));
  });

  test.each([
    ['a wrong password', { ...secure, KAFKA_SECURITY: kafkaSecurity({ password: 'x' }) }, 'kafka', 'sasl-password'],
    ['no trust in Kafka', { KAFKA_SECURITY: secure.KAFKA_SECURITY }, 'kafka', 'tls-abandoned'],
    ['no trust in PostgreSQL', { DATABASE_URL: secure.DATABASE_URL }, 'postgres', 'tls-abandoned'],
  ])('%s is a setup error', async (_name, env, server, reason) => {
    await expect(verify(load('right', { env }), { replay: [] })).rejects.toMatchObject({
      setupError: { kind: 'refused', server, rejection: { reason } },
    });
  });
});
