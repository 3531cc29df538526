// @module-tag posix

// Relays that read their outbox from a replication slot.

import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { type Databases, openDatabases } from '../../../src/verify/database/databases.ts';
import type { Service } from '../../../src/verify/service-file/service.ts';
import { startServer } from '../../support/embedded-server.ts';
import { runTestVerification, shop, verdictsOf } from '../../support/verify/shop.ts';
import { timeout } from './own-server.ts';

function relay(words: string): Service {
  const service = shop('outbox', { recoveryTimeout: 3000 });
  const text = readFileSync(`${service.folder}/cdc.sql`, 'utf8');
  return {
    ...service,
    setup: [{ kind: 'sql', files: [{ path: 'cdc.sql', text }] }],
    processes: service.processes.map((original) => ({
      ...original,
      run: `exec "${process.execPath}" cdc.mjs ${words}`,
    })),
  };
}

describe('a CDC relay', { tags: 'slow' }, () => {
  let databases: Databases;
  beforeAll(async () => {
    const server = await startServer({ allowsReplication: true });
    databases = await openDatabases(server.url, { ownsServer: true });
    return () => databases.close().finally(() => server.stop());
  });

  describe.concurrent('that confirms', { timeout }, () => {
    for (const way of ['stream', 'functions', 'stream deletes'])
      test(`after the ack passes, without a warning and always from a fresh start: ${way}`, async () => {
        const ids = `1a 2a 2d 3a 3b 3c 3d hold-1 backlog-1 restart-postgres${way === 'stream' ? ' restart-silent' : ''}`;
        let reuses = -1;
        const onCompared = (compared: { reuses: number }) => (reuses = compared.reuses);
        const options = { replay: ids.split(' '), reuse: true, workers: 2, onCompared };
        const verification = await runTestVerification(relay(`right ${way}`), databases, options);
        expect({ ...verdictsOf(verification), reuses }).toEqual({ same: ids, reuses: 0 });
        expect(verification.baselineSummary).toMatchObject({
          warnings: [],
          hints: [{ kind: 'one-copy' }],
          outboxes: ['outbox'],
        });
        const changes = verification.baselineSummary?.numbered.map((faultPoint) => faultPoint?.change.kind);
        expect(changes).toEqual(['commit', 'produce', 'confirm', 'commit', 'produce', 'confirm']);
      });

    for (const way of ['stream', 'functions', 'stream deletes'])
      test(`before the ack loses an event: ${way}`, async () => {
        const verification = await runTestVerification(relay(`confirms-first ${way}`), databases, {
          replay: ['hold-1'],
        });
        expect(verdictsOf(verification)).toEqual({ 'half-done lost': 'hold-1' });
      });

    test('to a temporary slot loses an event when it is killed', async () => {
      const verification = await runTestVerification(relay('temporary stream'), databases, { replay: ['hold-1'] });
      expect(verdictsOf(verification)).toEqual({ 'half-done lost': 'hold-1' });
    });

    test('and sends nothing else needs a restart when its stream stalls', async () => {
      const verification = await runTestVerification(relay('only-reads stream'), databases, {
        replay: ['restart-silent'],
      });
      expect(verdictsOf(verification)).toEqual({ 'needs-restart': 'restart-silent' });
    });
  });
});
