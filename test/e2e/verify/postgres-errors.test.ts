// @module-tag posix

// End-to-end verification of services that depend on details of PostgreSQL behavior.

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type Databases, openDatabases } from '../../../src/verify/database/databases.js';
import { sharedServer } from '../../support/embedded-server.js';
import { runTestVerification, shop, verdictsOf } from '../../verify/shop.js';

describe('with PostgreSQL', { tags: 'slow' }, () => {
  let databases: Databases;
  beforeAll(async () => {
    databases = await openDatabases((await sharedServer()).url);
  });
  afterAll(() => databases.close());

  describe.concurrent('a correct service', { timeout: 180_000 }, () => {
    for (const [mode, replay, codes] of [
      ['trusts-tag', '1d', ['57014']],
      ['trusts-tag', 'outage-1', ['53100']],
      ['checks-triggers', '1a', []],
      ['checks-triggers', '1d', ['57P01']],
    ] as const)
      test(`that ${mode} passes ${replay}, and the journal has the code that was sent`, { tags: 'slow' }, async () => {
        const service = shop('right', { recoveryTimeout: 3000 });
        const processes = service.processes.map((each) => ({
          ...each,
          run: `exec "${process.execPath}" strict.mjs ${mode}`,
        }));
        const verification = await runTestVerification({ ...service, processes }, databases, { replay: [replay] });
        expect(verdictsOf(verification)).toEqual({ same: replay });
        const sent = verification.results[0]?.timeline.flatMap((each) => ('code' in each ? [each.code] : []));
        expect([...new Set(sent)]).toEqual(codes);
      });
  });
});
