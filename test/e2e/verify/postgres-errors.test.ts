// @module-tag posix

// End-to-end verification of services that depend on details of PostgreSQL behavior.

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type Databases, openDatabases } from '../../../src/verify/database/databases.ts';
import { sharedServer } from '../../support/embedded-server.ts';
import { runTestVerification, shop, verdictsOf } from '../../support/verify/shop.ts';
import { timeout } from './own-server.ts';

describe('with PostgreSQL', () => {
  let databases: Databases;
  beforeAll(async () => {
    databases = await openDatabases((await sharedServer()).url);
  });
  afterAll(() => databases.close());

  describe.concurrent('a correct service', { timeout }, () => {
    test.each([
      { mode: 'trusts-tag', codes: { '1d': ['57014'], 'outage-1': ['53100'] } },
      { mode: 'checks-triggers', codes: { '1a': [], '1d': ['57P01'] } },
    ])('that $mode passes, and the journal has the codes that were sent', async ({ mode, codes }) => {
      const service = shop('right', { recoveryTimeout: 3000 });
      const processes = service.processes.map((original) => ({
        ...original,
        run: `exec "${process.execPath}" strict.mjs ${mode}`,
      }));
      const replay = Object.keys(codes);
      const verification = await runTestVerification({ ...service, processes }, databases, { replay });
      expect(verdictsOf(verification)).toEqual({ same: replay.join(' ') });
      const sent = verification.results.map(({ schedule, timeline }) => [
        schedule.id,
        [...new Set(timeline.flatMap((event) => ('code' in event ? [event.code] : [])))],
      ]);
      expect(Object.fromEntries(sent)).toEqual(codes);
    });
  });
});
