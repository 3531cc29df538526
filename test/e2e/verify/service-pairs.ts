// The services in test/support/services/pairs, and their fixed versions.

import { readFileSync } from 'node:fs';
import { expect, type TestOptions, test } from 'vitest';
import type { Input, Service } from '../../../src/verify/service-file/service.ts';
import { record, request, shop } from '../../support/verify/shop.ts';
import type { useOwnServer } from './own-server.ts';

export const patient = { recoveryTimeout: 3000 };

const payments = [
  { id: 'e1', account: 'anna', amount: 70 },
  { id: 'e2', account: 'anna', amount: 50 },
].map((value) => JSON.stringify(value));
export const records = payments.map((value): Input => ({ ...record('', 0, 'in'), value }) as Input);
export const requests = (idempotent = false) => payments.map((body) => ({ ...request(''), body, idempotent }) as Input);

export function pairedService(command: string, input: readonly Input[], changed: Partial<Service> = {}): Service {
  const service = shop('');
  const text = readFileSync(`${service.folder}/pairs/schema.sql`, 'utf8');
  const processes = command.split(', ').map((mode) => ({
    ...service.processes[0]!,
    name: mode.includes('-relay') ? 'relay' : 'shop',
    run: `exec "${process.execPath}" pairs/run.mjs ${mode}`,
  }));
  return { ...service, setup: [{ kind: 'sql', files: [{ path: 'schema.sql', text }] }], processes, input, ...changed };
}

type ServicePair = readonly [name: string, input: readonly Input[], id: string, wrong: string, right?: string];

export function testServicePairs(
  verdicts: ReturnType<typeof useOwnServer>['verdicts'],
  rows: readonly ServicePair[],
  options: TestOptions = {},
): void {
  for (const [name, input, id, wrong, right = 'same'] of rows) {
    test(`${name} ends ${wrong} in ${id}`, options, async () =>
      expect(await verdicts(pairedService(name, input), id)).toEqual({ [wrong]: id }),
    );
    test(`${name}, fixed, ends ${right} in ${id}`, options, async () =>
      expect(await verdicts(pairedService(`${name} fixed`, input, patient), id)).toEqual({ [right]: id }),
    );
  }
}
