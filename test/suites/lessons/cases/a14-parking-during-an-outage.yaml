id: a14-parking-during-an-outage
title:
  en: Parking during an outage
  ru: Парковка во время отказа брокера
teaches:
  en: A relay that counts failed attempts during a broker outage parks healthy rows and never sends them.
  ru: Если relay считает попытки, пока брокер недоступен, он отложит исправные строки и больше их не отправит.

databases:
  orders:
    schema: ./parking.sql
    roles: { source: { table: outbox, pending: [published_at, parked_at] } }
topics:
  orders: { partitions: 1 }
actors:
  W1: { database: orders }
  R1: { database: orders }
invariants: [no-lost-event, drained]

include: ./relay.yaml
define:
  poll:
    sql: SELECT event_id, key FROM outbox WHERE published_at IS NULL AND parked_at IS NULL ORDER BY id
    as: batch
  count-attempt: |
    UPDATE outbox SET attempts = attempts + 1, parked_at = CASE WHEN attempts + 1 >= 3 THEN now() END
    WHERE event_id = ${batch.event_id}
  fail:
    - poll
    - { do: send, fault: { kind: lost-request, retries: fail }, expect: { error: REQUEST_TIMED_OUT } }
    - count-attempt
    - advance: 5s
variants:
  outages-are-not-counted: { count-attempt: [] }

steps:
  - broker: down
  - { W1: { do: write }, params: [e1, A] }
  - R1: { do: fail }
  - R1: { do: fail }
  - R1: { do: fail }
  - broker: up
  - { W1: { do: write }, params: [e2, A] }
  - R1: { do: publish }
end:
  tables:
    orders.outbox:
      - { event_id: e1, attempts: 3, published_at: ~, parked_at: "2026-10-03 09:00:10+00" }
      - { event_id: e2, attempts: 0, published_at: "2026-10-03 09:00:15+00", parked_at: ~ }
  log: { orders: { 0: [e2] } }
  violates: { default: [no-lost-event], outages-are-not-counted: [] }
