import { steps as actorSteps, outbox } from './actor-services.ts';

/** A relay that sends one outbox row. */
export function relayWith(producer: string, steps = '[{ run: relay }]'): string {
  return `id: relay
databases:
  shop:
    schema: CREATE TABLE outbox (event_id text, sent boolean DEFAULT false); INSERT INTO outbox VALUES ('e1')
    roles: { source: { table: outbox, pending: { sent: false } } }
topics: { orders: { partitions: 1 } }
processes:
  relay:
    program: poller
    database: shop
    producer: { ${producer} }
    code: |
      SELECT event_id FROM outbox WHERE NOT sent
      for each row
        send to orders
        UPDATE outbox SET sent = true WHERE event_id = :event_id
      end
invariants:
  - no-lost-event
  - once-per-fact: { output: orders, fact: event_id }
steps: ${steps}
`;
}

/** The actor R as a relay. It marks its rows first, so that only a send can cause a duplicate. */
export function producerWith(producer: string): string {
  const { write, poll, mark, send } = actorSteps;
  return outbox([write, poll, mark, send])
    .replace('R: {database: d}', `R: {database: d, producer: {${producer}}}`)
    .replace(/invariants: .*/, 'invariants: [{once-per-fact: {output: t, fact: event_id}}]');
}

/** An idempotent handler, and three records that wait for it. */
export function handlerWith(keys: string, lastLine = '', steps = '[{ run: mailer, until: idle }]'): string {
  return `id: handler
databases:
  shop: { schema: CREATE TABLE emails (event_id text PRIMARY KEY), roles: { effect: emails } }
topics:
  orders:
    partitions: 1
    records: [{ value: { event_id: o1 } }, { value: { event_id: o2 } }, { value: { event_id: o3 } }]
groups: { g: { topic: orders, reset: earliest } }
processes:
  mailer:
    { program: handler, database: shop, group: g, ${keys},
      code: "INSERT INTO emails VALUES (:event_id) ON CONFLICT DO NOTHING\\n${lastLine}" }
invariants: [no-lost-event]
steps: ${steps}
`;
}
