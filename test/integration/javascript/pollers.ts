// Outbox relays with one planted bug each. Every bug depends on something that a search could be tempted to ignore: an
// idle poll, a fault in one, the time, or the order of two timers.

import { setTimeout as sleep } from 'node:timers/promises';
import type { Poller, ProgramContext } from '../../../src/index.ts';

export const relayScenario = `
id: relay
databases:
  app:
    schema: CREATE TABLE outbox (event_id text PRIMARY KEY, status text DEFAULT 'new', claimed_at timestamptz)
    roles: { source: { table: outbox, pending: { status: [new, claimed] } } }
topics:
  orders: { partitions: 1 }
processes:
  relay: { program: poller, database: app, topic: orders }
actors: { W1: { database: app } }
invariants: [no-lost-event, drained]
steps:
  - W1: INSERT INTO outbox VALUES ('e1'), ('e2')
  - run: { process: relay, until: idle }
`;

type Row = { event_id: string };

export function openOutbox({ pool, send }: ProgramContext) {
  const query = async (sql: string, ...values: unknown[]) => (await pool.query<Row>(sql, values)).rows;
  const mark = (row: Row) => query("UPDATE outbox SET status = 'sent' WHERE event_id = $1", row.event_id);
  return {
    mark,
    read: () => query("SELECT event_id FROM outbox WHERE status = 'new' ORDER BY 1"),
    claim: () =>
      query("UPDATE outbox SET status = 'claimed', claimed_at = now() WHERE status = 'new' RETURNING event_id"),
    expire: (status = 'new') =>
      query("UPDATE outbox SET status = $1 WHERE status = 'claimed' AND claimed_at < now() - interval '12 s'", status),
    publish: async (rows: readonly Row[]) => {
      for (const row of rows) {
        await send({ value: row });
        await mark(row);
      }
    },
  };
}

async function poll(work: () => Promise<unknown>, onError = () => {}, getDelay = () => 5000): Promise<void> {
  for (;;) {
    await work().catch(onError);
    await sleep(getDelay());
  }
}

function relay(start: (outbox: ReturnType<typeof openOutbox>) => unknown): Poller {
  return (context) => void start(openOutbox(context));
}

const week = 7 * 86_400_000;

export const buggyPollers: Readonly<Record<string, Poller>> = {
  'a backoff grows without a cap after two idle polls': relay(({ read, publish }) => {
    let idlePolls = 0;
    const work = async () => {
      const rows = await read();
      idlePolls = rows.length > 0 ? 0 : idlePolls + 1;
      await publish(rows);
    };
    poll(work, undefined, () => (idlePolls < 2 ? 5000 : week));
  }),

  'a backoff after an error is multiplied by the idle polls': relay(({ read, publish }) => {
    let idlePolls = 0;
    let delay = 5000;
    const work = async () => {
      const rows = await read();
      if (rows.length === 0) idlePolls++;
      await publish(rows);
    };
    const onError = () => {
      delay += idlePolls * week;
    };
    poll(work, onError, () => delay);
  }),

  'a cleanup after ten idle polls discards abandoned claims': relay(({ claim, publish, expire }) => {
    let idlePolls = 0;
    poll(async () => {
      const rows = await claim();
      await publish(rows);
      if (rows.length === 0 && ++idlePolls % 10 === 0) await expire('sent');
    });
  }),

  'a counter of running sweeps stays up after an idle sweep fails': relay(({ claim, publish, expire }) => {
    let sweeps = 0;
    poll(async () => {
      sweeps++;
      await expire();
      if (--sweeps === 0) await publish(await claim());
    });
  }),

  'a batch is flushed only by the second idle poll, without a retry': relay(({ claim, publish }) => {
    const batch: Row[] = [];
    let idlePolls = 0;
    poll(async () => {
      const rows = await claim();
      batch.push(...rows);
      idlePolls = rows.length > 0 ? 0 : idlePolls + 1;
      if (idlePolls === 2) await publish(batch);
    });
  }),

  'a batch shrinks with each idle poll, down to nothing': relay(({ read, publish }) => {
    let size = 2;
    poll(async () => {
      const rows = await read();
      if (rows.length === 0) size >>= 1;
      await publish(rows.slice(0, size));
    });
  }),

  'a batch is dropped if the second idle poll fails': relay(({ read, publish }) => {
    const seen = new Set<string>();
    const batch: Row[] = [];
    let idlePolls = 0;
    const work = async () => {
      const rows = (await read()).filter(({ event_id }) => !seen.has(event_id));
      for (const { event_id } of rows) seen.add(event_id);
      batch.push(...rows);
      idlePolls = rows.length > 0 ? 0 : idlePolls + 1;
      if (idlePolls < 4) return;
      await publish(batch);
      batch.length = 0;
    };
    poll(work, () => {
      if (idlePolls === 1) batch.length = 0;
    });
  }),

  'a lease is swept only by a process that has claimed something': relay(({ claim, publish, expire }) => {
    let hasClaimed = false;
    poll(async () => {
      if (hasClaimed) await expire();
      const rows = await claim();
      hasClaimed ||= rows.length > 0;
      await publish(rows);
    });
  }),

  'a sweep takes the lease of a slow batch for a finished one': relay(({ claim, publish, expire, mark }) => {
    let batch: Row[] = [];
    const sweep = async () => {
      await expire();
      for (const row of batch.splice(0)) await mark(row);
    };
    setInterval(() => sweep().catch(() => {}), 60_000);
    poll(async () => {
      batch = await claim();
      await publish(batch).finally(() => batch.splice(0));
    });
  }),

  'a lease is given up if idle polls overtake two idle sweeps in a row': relay(({ claim, publish, expire, mark }) => {
    let hasSwept = false;
    let overtaken = 0;
    const sweep = async () => {
      hasSwept = false;
      await expire();
      hasSwept = true;
    };
    const work = async () => {
      const rows = await claim();
      if (overtaken >= 2) for (const row of rows) await mark(row);
      else await publish(rows);
      overtaken = hasSwept || rows.length > 0 ? 0 : overtaken + 1;
    };
    poll(() => Promise.all([sweep(), work()]));
  }),
};
