id: a13-poison-at-the-head
title:
  en: Poison at the head of the batch
  ru: Отравленные строки в начале пачки
teaches:
  en: Rows that always fail block an oldest-first relay. Parking them frees the rest but can reorder a key.
  ru: Строки с постоянной ошибкой блокируют relay. Если их отложить, остальные уйдут, но порядок может нарушиться.

databases:
  orders:
    schema: ./parking.sql
    roles: { source: { table: outbox, pending: [published_at, parked_at] } }
topics:
  orders: { partitions: 1 }
actors:
  W1: { database: orders }
  R1: { database: orders }
  Op: { database: orders }
invariants: [no-lost-event, drained]

include: ./relay.yaml
define:
  poll:
    sql: SELECT event_id, key FROM outbox WHERE published_at IS NULL AND parked_at IS NULL ORDER BY id LIMIT 2
    as: batch
  fail:
    - poll
    - { do: send, expect: { error: INVALID_RECORD } }
    - { sql: "UPDATE outbox SET attempts = attempts + 1 WHERE event_id = ${each.event_id}", each: batch }
  park: { sql: "UPDATE outbox SET parked_at = now() WHERE event_id = ${each.event_id}", each: batch }
  redrive:
    - broker: { accept: { event: e1 } }
    - broker: { accept: { event: e2 } }
    - Op: UPDATE outbox SET parked_at = NULL

steps:
  - broker: { refuse: { event: e1, error: INVALID_RECORD } }
  - broker: { refuse: { event: e2, error: INVALID_RECORD } }
  - W1: INSERT INTO outbox (event_id, key) VALUES ('e1', 'A'), ('e2', 'B'), ('e3', 'A'), ('e4', 'D')
  - R1: { do: fail }

branches:
  oldest-first:
    title: { en: failing rows stay pending, ru: неудачные строки остаются ждать }
    steps:
      - R1: { do: fail }
    end:
      tables:
        orders.outbox:
          - { event_id: e1, attempts: 2, published_at: ~, parked_at: ~ }
          - { event_id: e2, attempts: 2, published_at: ~, parked_at: ~ }
          - { event_id: e3, attempts: 0, published_at: ~, parked_at: ~ }
          - { event_id: e4, attempts: 0, published_at: ~, parked_at: ~ }
      log: { orders: { 0: [] } }
      violates: [drained]

  parking:
    title: { en: failing rows are parked, ru: неудачные строки паркуются }
    steps:
      - R1: { do: park }
      - R1: { do: publish }
    end:
      tables:
        orders.outbox:
          - { event_id: e1, attempts: 1, published_at: ~, parked_at: "2026-10-03 09:00:00+00" }
          - { event_id: e2, attempts: 1, published_at: ~, parked_at: "2026-10-03 09:00:00+00" }
          - { event_id: e3, attempts: 0, published_at: "2026-10-03 09:00:00+00", parked_at: ~ }
          - { event_id: e4, attempts: 0, published_at: "2026-10-03 09:00:00+00", parked_at: ~ }
      log: { orders: { 0: [e3, e4] } }
      violates: [no-lost-event]

  parking-breaks-a-key:
    title: { en: "e3 has the key of e1, and overtakes it", ru: "у e3 ключ e1, и она обгоняет его" }
    invariants: [key-order]
    steps:
      - R1: { do: park }
      - R1: { do: publish }
      - do: redrive
      - R1: { do: publish }
    end:
      tables:
        orders.outbox:
          - { event_id: e1, attempts: 1, published_at: "2026-10-03 09:00:00+00", parked_at: ~ }
          - { event_id: e2, attempts: 1, published_at: "2026-10-03 09:00:00+00", parked_at: ~ }
          - { event_id: e3, attempts: 0, published_at: "2026-10-03 09:00:00+00", parked_at: ~ }
          - { event_id: e4, attempts: 0, published_at: "2026-10-03 09:00:00+00", parked_at: ~ }
      log: { orders: { 0: [e3, e4, e1, e2] } }
      violates: [key-order]

  parking-holds-the-key:
    title:
      {
        en: a parked row holds back the rest of its key,
        ru: припаркованная строка держит остальные строки своего ключа,
      }
    invariants: [key-order]
    steps:
      - R1: { do: park }
      - R1: |
          SELECT event_id, key FROM outbox
          WHERE published_at IS NULL AND key NOT IN (SELECT key FROM outbox WHERE parked_at IS NOT NULL)
          ORDER BY id LIMIT 2
        as: batch
      - R1: { do: publish, from: send }
      - do: redrive
      - R1: { do: publish }
      - R1: { do: publish }
    end:
      tables:
        orders.outbox:
          - { event_id: e1, attempts: 1, published_at: "2026-10-03 09:00:00+00", parked_at: ~ }
          - { event_id: e2, attempts: 1, published_at: "2026-10-03 09:00:00+00", parked_at: ~ }
          - { event_id: e3, attempts: 0, published_at: "2026-10-03 09:00:00+00", parked_at: ~ }
          - { event_id: e4, attempts: 0, published_at: "2026-10-03 09:00:00+00", parked_at: ~ }
      log: { orders: { 0: [e4, e1, e2, e3] } }
      violates: []
