import '../../support/built.ts';
import { execFileSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import type { Poller } from '../../../src/index.ts';
import { held, search, violated } from '../../support/modules/scenarios.ts';
import { openOutbox, relayScenario } from './pollers.ts';

describe('a poller that never sleeps', { tags: 'slow' }, () => {
  const searchRelay = (relay: Poller) => search(relayScenario, { relay }, { faults: ['lost-reply'] });
  const ignore = () => {};

  test('loses an event if it marks before it sends', async () => {
    const relay: Poller = async ({ pool, send }) => {
      const sql = "UPDATE outbox SET status = 'sent' WHERE status = 'new' RETURNING event_id";
      for (;;) for (const value of (await pool.query(sql)).rows) await send({ value });
    };
    expect(await searchRelay(relay)).toEqual(violated(1, 'no-lost-event'));
  });

  test('the report of a run shows only its first idle polls', () => {
    const command =
      'bin/inbox-sim.js run test/manual/bench/lease/lease.yaml --module test/integration/javascript/busy-relay.mjs --lang en';
    const options = { cwd: new URL('../../..', import.meta.url), encoding: 'utf8', timeout: 120_000 } as const;
    expect(execFileSync(process.execPath, command.split(' '), options).match(/no rows changed/g)).toHaveLength(4);
  });

  test('holds with a lease', async () => {
    const relay: Poller = async (context) => {
      const { expire, claim, publish } = openOutbox(context);
      for (;;) await expire().then(claim).then(publish).catch(ignore);
    };
    expect(await searchRelay(relay)).toEqual(held);
  });

  test('holds if it stops sleeping only after an error', async () => {
    const relay: Poller = async (context) => {
      const { read, publish } = openOutbox(context);
      try {
        for (;;)
          await read()
            .then(publish)
            .then(() => sleep(1000));
      } catch {
        for (;;) await publish(await read());
      }
    };
    expect(await searchRelay(relay)).toEqual(held);
  });
});
