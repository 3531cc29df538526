id: case-a08-skip-locked
title:
  en: SKIP LOCKED with two relays
  ru: SKIP LOCKED и два relay
teaches:
  en: Two relays that skip each other's rows publish batches of one key side by side, and the later batch may come first. Without SKIP LOCKED the second one waits for its turn.
  ru: Два relay, пропускающие строки друг друга, публикуют пачки одного ключа параллельно, и поздняя пачка может прийти первой. Без SKIP LOCKED второй ждёт своей очереди.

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
      CREATE TABLE inbox (event_id text PRIMARY KEY);
      CREATE TABLE projection (key text PRIMARY KEY, last_event text NOT NULL);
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
  - one-row-per-event
  - key-order
  - drained

steps:
  - R1: BEGIN
  - R2: BEGIN

branches:
  skip-locked:
    title: { en: with SKIP LOCKED, ru: с SKIP LOCKED }
    steps:
      - R1: SELECT id, event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id LIMIT 2 FOR UPDATE SKIP LOCKED
        as: batch
        expect: { rows: [[1, e1, A], [2, e2, A]] }
      - R2: SELECT id, event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id LIMIT 2 FOR UPDATE SKIP LOCKED
        as: batch
        expect: { rows: [[3, e3, A], [4, e4, A]], blocked: false }
      - R2: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
      - R2: UPDATE outbox SET published_at = now() WHERE id = ${each.id}
        each: batch
        expect: { count: 2 }
      - R2: COMMIT
        expect: { resumed: [] }
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
      - R1: UPDATE outbox SET published_at = now() WHERE id = ${each.id}
        each: batch
        expect: { count: 2 }
      - R1: COMMIT
      - C1: fetch
        as: batch
        expect: { records: [e3, e4, e1, e2] }
      - C1: BEGIN
      - C1: INSERT INTO inbox VALUES (${each.event}) ON CONFLICT DO NOTHING
        each: batch
        expect: { count: 4 }
      - C1: |
          INSERT INTO projection VALUES (${each.key}, ${each.event})
          ON CONFLICT (key) DO UPDATE SET last_event = excluded.last_event
        each: batch
        say:
          en: The last write wins, and the last write is e2.
          ru: Побеждает последняя запись, а последняя — e2.
      - C1: COMMIT
        concludes: { outcome: applied, record: "${batch}" }
      - C1: { commit-offset: 4 }
    end:
      tables:
        orders.outbox:
          - { event_id: e1, published_at: "2026-10-03 09:00:00+00" }
          - { event_id: e2, published_at: "2026-10-03 09:00:00+00" }
          - { event_id: e3, published_at: "2026-10-03 09:00:00+00" }
          - { event_id: e4, published_at: "2026-10-03 09:00:00+00" }
        billing.inbox: [[e1], [e2], [e3], [e4]]
        billing.projection: [[A, e2]]
      log: { orders: { 0: [e3, e4, e1, e2] } }
      offsets: { billing: { orders: { 0: 4 } } }
      violates: [key-order]
  waiting:
    title: { en: without SKIP LOCKED, ru: без SKIP LOCKED }
    steps:
      - R1: SELECT id, event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id LIMIT 2 FOR UPDATE
        as: batch
        expect: { rows: [[1, e1, A], [2, e2, A]] }
      - R2: SELECT id, event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id LIMIT 2 FOR UPDATE
        as: batch
        expect: { blocked: R1, rows: [[3, e3, A], [4, e4, A]], count: 2 }
        say:
          en: R2 waits for rows 1 and 2, and gets 3 and 4, not fewer.
          ru: R2 ждёт строки 1 и 2, а получает 3 и 4 — не меньше двух.
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
      - R1: UPDATE outbox SET published_at = now() WHERE id = ${each.id}
        each: batch
        expect: { count: 2 }
      - R1: COMMIT
        expect: { resumed: { R2: 2 } }
      - R2: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
      - R2: UPDATE outbox SET published_at = now() WHERE id = ${each.id}
        each: batch
        expect: { count: 2 }
      - R2: COMMIT
      - C1: fetch
        as: batch
        expect: { records: [e1, e2, e3, e4] }
      - C1: BEGIN
      - C1: INSERT INTO inbox VALUES (${each.event}) ON CONFLICT DO NOTHING
        each: batch
        expect: { count: 4 }
      - C1: |
          INSERT INTO projection VALUES (${each.key}, ${each.event})
          ON CONFLICT (key) DO UPDATE SET last_event = excluded.last_event
        each: batch
      - C1: COMMIT
        concludes: { outcome: applied, record: "${batch}" }
      - C1: { commit-offset: 4 }
    end:
      tables:
        orders.outbox:
          - { event_id: e1, published_at: "2026-10-03 09:00:00+00" }
          - { event_id: e2, published_at: "2026-10-03 09:00:00+00" }
          - { event_id: e3, published_at: "2026-10-03 09:00:00+00" }
          - { event_id: e4, published_at: "2026-10-03 09:00:00+00" }
        billing.inbox: [[e1], [e2], [e3], [e4]]
        billing.projection: [[A, e4]]
      log: { orders: { 0: [e1, e2, e3, e4] } }
      offsets: { billing: { orders: { 0: 4 } } }
      violates: []
  dies-after-publishing:
    title:
      { en: "without SKIP LOCKED, and R1 dies after publishing", ru: "без SKIP LOCKED, R1 падает после публикации" }
    steps:
      - R1: SELECT id, event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id LIMIT 2 FOR UPDATE
        as: batch
        expect: { rows: [[1, e1, A], [2, e2, A]] }
      - R2: SELECT id, event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id LIMIT 2 FOR UPDATE
        as: batch
        expect: { blocked: R1, rows: [[1, e1, A], [2, e2, A]] }
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
      - crash: R1
        expect: { resumed: { R2: 2 } }
      - R2: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
        say:
          en: The rows are free and not marked. Both events go out again.
          ru: Строки свободны и не отмечены. Оба события уходят снова.
      - R2: UPDATE outbox SET published_at = now() WHERE id = ${each.id}
        each: batch
        expect: { count: 2 }
      - R2: COMMIT
      - restart: R1
      - R1: SELECT id, event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id LIMIT 2 FOR UPDATE
        as: batch
        expect: { rows: [[3, e3, A], [4, e4, A]] }
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
      - R1: UPDATE outbox SET published_at = now() WHERE id = ${each.id}
        each: batch
        expect: { count: 2 }
      - C1: { fetch: 2 }
        as: batch
        expect: { records: [e1, e2] }
      - C1: INSERT INTO inbox VALUES (${each.event}) ON CONFLICT DO NOTHING
        each: batch
        expect: { count: 2 }
        concludes: applied
      - C1: { fetch: 2 }
        as: batch
        expect: { records: [e1, e2] }
      - C1: INSERT INTO inbox VALUES (${each.event}) ON CONFLICT DO NOTHING
        each: batch
        expect: { count: 0 }
        concludes: already-applied
      - C1: { fetch: 2 }
        as: batch
        expect: { records: [e3, e4] }
      - C1: INSERT INTO inbox VALUES (${each.event}) ON CONFLICT DO NOTHING
        each: batch
        expect: { count: 2 }
        concludes: applied
      - C1: { commit-offset: 6 }
    end:
      tables:
        orders.outbox:
          - { event_id: e1, published_at: "2026-10-03 09:00:00+00" }
          - { event_id: e2, published_at: "2026-10-03 09:00:00+00" }
          - { event_id: e3, published_at: "2026-10-03 09:00:00+00" }
          - { event_id: e4, published_at: "2026-10-03 09:00:00+00" }
        billing.inbox: [[e1], [e2], [e3], [e4]]
        billing.projection: []
      log: { orders: { 0: [e1, e2, e1, e2, e3, e4] } }
      offsets: { billing: { orders: { 0: 6 } } }
      violates: []
