import { vi } from 'vitest';
import type { Service, ServiceProcess } from '../../../src/verify/service-file/service.ts';

export const ports = { first: 25_500, last: 25_899 };

/** No test connects to these. */
export const addresses = {
  postgres: { host: '127.0.0.1', port: 1 },
  kafka: { host: '127.0.0.1', port: 2 },
  stubs: { pay: { host: '127.0.0.1', port: 3 } },
};

export function processOf(name: string, run: string): ServiceProcess {
  return { name, run, cwd: '.', env: {}, port: null };
}

export function serviceWith(parts: Partial<Service>): Service {
  return {
    file: null,
    folder: '/',
    setup: [],
    topics: [],
    env: {},
    files: [],
    processes: [processOf('one', 'true')],
    helpers: [],
    stubs: [],
    input: [],
    ignore: [],
    compare: [],
    ordered: [],
    elsewhere: { relay: false, offsets: false },
    allowsMultipleInstances: true,
    poison: null,
    known: [],
    isolate: false,
    sources: [],
    postgres: { port: null, connects: 'at-start' },
    kafka: { port: null },
    recoveryTimeout: 1000,
    startTimeout: 1000,
    parallel: true,
    ...parts,
  };
}

export function eventually(check: () => void): Promise<void> {
  return vi.waitFor(check, { timeout: 120_000, interval: 5 });
}
