id: a08-skip-locked
title:
  en: SKIP LOCKED with two relays
  ru: SKIP LOCKED и два relay
teaches:
  en: With SKIP LOCKED, two relays can publish the batches of one key out of order. Without it, the second waits.
  ru: Со SKIP LOCKED два relay могут отправить батчи одного ключа не по порядку. Без него второй ждёт первого.

databases:
  orders:
    schema: ./outbox.sql
    roles: { source: { table: outbox, pending: published_at } }
    rows:
      outbox:
        - { event_id: e1, key: A }
        - { event_id: e2, key: A }
        - { event_id: e3, key: A }
        - { event_id: e4, key: A }
  billing:
    schema: |
      CREATE TABLE inbox (consumer text, event_id text, PRIMARY KEY (consumer, event_id));
      CREATE TABLE projection (key text PRIMARY KEY, event_id text NOT NULL);
    roles: { effect: inbox }
topics:
  orders: { partitions: 1 }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
actors:
  R1: { database: orders }
  R2: { database: orders }
  C1: { database: billing, group: billing }
invariants:
  - no-lost-event
  - key-order
  - drained
  - copy-matches-source: { copy: billing.projection, source: orders.outbox, key: key, version: id }

include: [./relay.yaml, ./consumer.yaml]
define:
  poll:
    sql: SELECT event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id LIMIT 2 FOR UPDATE
    as: batch
  poll-unlocked:
    sql: SELECT event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id LIMIT 2 FOR UPDATE SKIP LOCKED
    as: batch
  flush: [send, mark, COMMIT]
  receive: { fetch: 2, as: batch }
  work:
    sql: |
      INSERT INTO projection VALUES (${each.key}, ${each.event})
      ON CONFLICT (key) DO UPDATE SET event_id = excluded.event_id
    each: batch

steps:
  - R1: BEGIN
  - R2: BEGIN

branches:
  skip-locked:
    title: { en: with SKIP LOCKED, ru: с SKIP LOCKED }
    steps:
      - R1: { do: poll-unlocked }
      - { R2: { do: poll-unlocked }, expect: { blocked: false, rows: [[e3, A], [e4, A]] } }
      - R2: { do: flush }
      - R1: { do: flush }
      - C1: { do: handle }
      - C1: { do: handle }
    end:
      tables:
        orders.outbox:
          - { event_id: e1, published_at: "2026-10-03 09:00:00+00" }
          - { event_id: e2, published_at: "2026-10-03 09:00:00+00" }
          - { event_id: e3, published_at: "2026-10-03 09:00:00+00" }
          - { event_id: e4, published_at: "2026-10-03 09:00:00+00" }
        billing.inbox: [[billing, e1], [billing, e2], [billing, e3], [billing, e4]]
        billing.projection: [[A, e2]]
      log: { orders: { 0: [e3, e4, e1, e2] } }
      offsets: { billing: { orders: { 0: 4 } } }
      violates: [key-order, copy-matches-source]

  waiting:
    title: { en: without SKIP LOCKED, ru: без SKIP LOCKED }
    steps:
      - R1: { do: poll }
      - { R2: { do: poll }, expect: { blocked: R1, rows: [[e3, A], [e4, A]] } }
      - R1: { do: flush }
      - R2: { do: flush }
      - C1: { do: handle }
      - C1: { do: handle }
    end:
      tables:
        orders.outbox:
          - { event_id: e1, published_at: "2026-10-03 09:00:00+00" }
          - { event_id: e2, published_at: "2026-10-03 09:00:00+00" }
          - { event_id: e3, published_at: "2026-10-03 09:00:00+00" }
          - { event_id: e4, published_at: "2026-10-03 09:00:00+00" }
        billing.inbox: [[billing, e1], [billing, e2], [billing, e3], [billing, e4]]
        billing.projection: [[A, e4]]
      log: { orders: { 0: [e1, e2, e3, e4] } }
      offsets: { billing: { orders: { 0: 4 } } }
      violates: []

  dies-after-publishing:
    title:
      { en: "without SKIP LOCKED, and R1 dies after publishing", ru: "без SKIP LOCKED, R1 падает после публикации" }
    steps:
      - R1: { do: poll }
      - { R2: { do: poll }, expect: { blocked: R1, rows: [[e1, A], [e2, A]] } }
      - { R1: { do: flush }, fault: { mark: crash-before } }
      - R2: { do: flush }
      - restart: R1
      - R1: BEGIN
      - R1: { do: poll }
      - R1: { do: flush }
      - C1: { do: handle }
      - C1: { do: skip }
      - C1: { do: handle }
    end:
      tables:
        orders.outbox:
          - { event_id: e1, published_at: "2026-10-03 09:00:00+00" }
          - { event_id: e2, published_at: "2026-10-03 09:00:00+00" }
          - { event_id: e3, published_at: "2026-10-03 09:00:00+00" }
          - { event_id: e4, published_at: "2026-10-03 09:00:00+00" }
        billing.inbox: [[billing, e1], [billing, e2], [billing, e3], [billing, e4]]
        billing.projection: [[A, e4]]
      log: { orders: { 0: [e1, e2, e1, e2, e3, e4] } }
      offsets: { billing: { orders: { 0: 6 } } }
      violates: []
