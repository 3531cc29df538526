// @module-tag posix

import { describe, expect, test } from 'vitest';
import type { Service } from '../../../src/verify/service-file/service.ts';
import { request, shop, verdictsOf } from '../../support/verify/shop.ts';
import { timeout, useOwnServer } from './own-server.ts';

const text = `CREATE TABLE orders (customer text PRIMARY KEY, paid boolean DEFAULT false);
  CREATE TABLE jobs (id serial PRIMARY KEY, task text, args jsonb, status text DEFAULT 'new');
  CREATE TABLE history (id serial PRIMARY KEY, job_id int);
  CREATE TABLE steps (job_id int PRIMARY KEY)`;

function jobQueue(mode: string, changes: Partial<Service> = {}): Service {
  const service = shop(mode, {
    input: [request('anna'), request('boris')],
    setup: [{ kind: 'sql', files: [{ path: 'schema.sql', text }] }],
    ...changes,
  });
  const processes = service.processes.map((process) => ({
    ...process,
    run: process.run.replace('shop.mjs', 'job-queue.mjs'),
  }));
  return { ...service, processes };
}

describe.concurrent('a job queue', { tags: 'slow', timeout }, () => {
  const { verify } = useOwnServer();

  // 9a kills the service before it deletes the checkpoint, and 10a before it finishes a job.
  test('with a periodic job raises only questions about its bookkeeping', async () => {
    const verification = await verify(jobQueue('periodic', { recoveryTimeout: 2000 }), { replay: ['9a', '10a'] });
    expect(verdictsOf(verification)).toEqual({ 'question steps': '9a', 'question history': '10a' });
  });

  // Isolation makes the result independent of the servers on this machine.
  test('that connects on first use needs no setting', { tags: 'linux' }, async () => {
    const verification = await verify(jobQueue('lazy', { isolate: true }), { replay: ['5a'] });
    expect(verdictsOf(verification)).toEqual({ same: '5a' });
  });

  test('that never connects gets only the first input', { tags: 'linux' }, async () => {
    const { setupError, log } = await verify(jobQueue('offline', { isolate: true }), {}).catch((error) => error);
    expect({ setupError, log }).toEqual({ setupError: { kind: 'no-postgres' }, log: ['order of anna'] });
  });
});
