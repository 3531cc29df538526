// The verdicts on the services of test/support/services/busy, and on their corrected twins.

import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { beforeAll, describe, expect } from 'vitest';
import { type Databases, openDatabases } from '../../src/verify/database/databases.js';
import type { Input, Service } from '../../src/verify/service-file/service.js';
import { startServer } from '../support/embedded-server.js';
import { slow } from '../support/slow.js';
import { record, request, shop, verdictsOf, verified } from './shop.js';

const payments = [
  { id: 'e1', account: 'anna', amount: 70 },
  { id: 'e2', account: 'anna', amount: 50 },
].map((each) => JSON.stringify(each));
const records = payments.map((value): Input => ({ ...record('', 0, 'in'), value }) as Input);
const requests = (idempotent = false) => payments.map((body) => ({ ...request(''), body, idempotent }) as Input);

function busy(command: string, input: readonly Input[], changed: Partial<Service> = {}): Service {
  const service = shop('');
  const text = readFileSync(`${service.folder}/busy/schema.sql`, 'utf8');
  const processes = command.split(', ').map((each) => ({
    ...service.processes[0]!,
    ...{ name: each.endsWith('-relay') ? 'relay' : 'shop', run: `exec "${process.execPath}" busy/run.mjs ${each}` },
  }));
  return { ...service, setup: [{ kind: 'sql', files: [{ path: 'schema.sql', text }] }], processes, input, ...changed };
}

slow.describe('a busy service', () => {
  let databases: Databases;
  beforeAll(async () => {
    const server = await startServer();
    databases = await openDatabases(server.url, { ownsServer: true });
    return () => databases.close().finally(() => server.stop());
  });
  const verdicts = async (service: Service, ids: string) =>
    verdictsOf(await verified(service, databases, { replay: ids.split(' ') }));
  const timeout = 240_000;
  const patient = { patience: 3000 };

  describe.concurrent('and its twin', { timeout }, () => {
    for (const [name, input, id, wrong, right = 'same'] of [
      ['lost-update', records, 'race-1', 'lost'],
      ['batch', records, 'backlog-2', 'lost'],
      ['sigterm', records, 'deploy-1', 'lost'],
      ['swallow', records, 'statement-2', 'lost'],
      ['declines', records, 'statement-5', 'different'],
      ['background-send', records, 'hold-1', 'lost'],
      ['blocks', records, 'poison-2', 'blocks', 'parks'],
      ['dead-letter-write', records, 'outage-1+1d', 'lost', 'parked'],
      ['overtakes', requests(), 'backlog-4', 'reordered'],
      ['listen', requests(), 'restart-postgres', 'needs-restart'],
      ['wake-up', requests(), 'race-3', 'needs-restart'],
      ['overdraft', requests(), 'race-1', 'doubled'],
      ['repeat', requests(true), 'race-3', 'doubled'],
    ] as const) {
      slow.test(`${name} ends ${wrong} in ${id}`, async () =>
        expect(await verdicts(busy(name, input), id)).toEqual({ [wrong]: id }),
      );
      slow.test(`${name}, mended, ends ${right} in ${id}`, async () =>
        expect(await verdicts(busy(`${name} fixed`, input, patient), id)).toEqual({ [right]: id }),
      );
    }

    slow.test('loses an event if its relay dies alone', async () =>
      expect(await verdicts(busy('hand-over-relay, hand-over', requests().slice(0, 1)), 'process-1 process-2')).toEqual(
        {
          'half-done lost': 'process-1',
          same: 'process-2',
        },
      ),
    );

    slow.test('is told apart by what becomes of the record that it cannot handle', async () => {
      const ends = ['blocks', 'drops', 'drops-batch', 'parks-one'].map((name) =>
        verdicts(busy(name, records), 'poison-1'),
      );
      expect(await Promise.all(ends)).toEqual([
        { blocks: 'poison-1' },
        { drops: 'poison-1' },
        { lost: 'poison-1' },
        { lost: 'poison-1' },
      ]);
    });

    slow.test('blocks as long as it tries a refused record, even if its offsets are ahead', async () =>
      expect(await verdicts(busy('blocks-in-memory', records), 'poison-2')).toEqual({ blocks: 'poison-2' }),
    );

    slow.test('gets a question for one summary row of a backlog, and has no second COMMIT for a fault', async () =>
      expect(await verdicts(busy('summary', records, patient), 'backlog-1 backlog-4')).toEqual({
        'question batches': 'backlog-1',
        'no-occasion': 'backlog-4',
      }),
    );

    slow.test('gets only a warning if a request sees another between two of its transactions', async () =>
      expect(await verdicts(busy('saga', requests(), patient), 'backlog-1')).toEqual({ interleaved: 'backlog-1' }),
    );

    slow.test('may turn away one request of a race', async () =>
      expect(await verdicts(busy('first-come', requests(), patient), 'race-1')).toEqual({ same: 'race-1' }),
    );

    slow.test('goes on when a copy joins or leaves, and when Kafka restarts', async () => {
      const ids = 'rebalance-1 rebalance-2 restart-kafka';
      expect(await verdicts(busy('batch fixed', records, { patience: 15_000 }), ids)).toEqual({ same: ids });
    });

    slow.test('gets no second copy if its file says that it has none', async () => {
      const service = busy('batch fixed', records, { hasCopies: false });
      const { schedules } = await verified(service, databases, { replay: ['none'] }).catch((error) => error);
      expect(JSON.stringify(schedules)).not.toMatch(/"copies":2|takeover|"join"/);
      expect(schedules).toContainEqual(expect.objectContaining({ id: 'backlog-1' }));
    });

    slow.test('sits out a patience of an hour by the clock that it is given', async () => {
      let skipped = 0;
      // Only the long wait pauses for a quarter of a second.
      const clock = {
        now: () => performance.now() + skipped,
        async sleep(milliseconds: number) {
          await sleep(milliseconds);
          if (milliseconds === 250) skipped += 600_000;
        },
      };
      const service = busy('blocks', records, { patience: 3_600_000 });
      const verification = await verified(service, databases, { replay: ['poison-1'], clock });
      expect([verdictsOf(verification), verification.played[0]!.milliseconds > 3_600_000]).toEqual([
        { blocks: 'poison-1' },
        true,
      ]);
    });
  });

  // A held COMMIT of any other test would hold the twin's relay back.
  slow.test(
    'whose relay passes a late row is caught, and its twin passes',
    async () => {
      expect(await verdicts(busy('cursor', requests()), 'race-1')).toEqual({ 'half-done lost': 'race-1' });
      expect(await verdicts(busy('cursor fixed', requests(), patient), 'race-1')).toEqual({ same: 'race-1' });
    },
    timeout,
  );
});
