id: every-word
title: { en: Every word of the language, ru: Все слова языка }
teaches: { en: How a script is printed., ru: Как печатается сценарий. }
broker: { group.min.session.timeout.ms: 6000 }
databases:
  history: { schema: history }
  shop:
    schema: |
      CREATE TABLE orders(
        id text PRIMARY KEY,
        note text
      );
      CREATE TABLE outbox(event_id text PRIMARY KEY, published_at timestamptz);
    roles:
      source: { table: outbox, event: event_id, pending: published_at }
    rows:
      orders:
        [
          [order-0, ~],
          { id: "order-1", note: a note that is so long that it needs more than one line of eighty columns },
        ]
  near: { replica-of: shop, lag: 500ms }
  far: { replica-of: shop, lag: manual }
topics:
  t: { partitions: 2, config: { retention.ms: 1000 } }
  v: { partitions: 1, replicas: 3 }
events:
  e1:
    {
      topic: t,
      key: k,
      value: { event_id: e1, ticket_id: k },
      headers: [{ trace: abc }],
      timestamp: "2026-10-03T08:00:00Z",
    }
  e2: { topic: t, partition: 1, value: ~ }
groups:
  g: { topic: t, reset: earliest, committed: { 0: 0 } }
  h: { topic: t, reset: "by_duration:PT1H" }
  k: { topics: [t, v], committed: { v: { 0: 0 } } }
processes:
  p:
    {
      program: history,
      variant: inbox,
      database: history,
      group: g,
      subscribe: true,
      on-unknown: stop,
      consumer: { max.poll.records: 10 },
    }
  relay: { program: relay, database: shop, topic: t, strategy: cdc, mark: before-send, producer: { acks: all } }
  service: { program: order-service, database: shop, topic: t }
actors:
  A1: { database: shop, memory: { cursor: 0, none: ~ }, producer: { acks: all } }
  A2: { sessions: { read: shop, write: shop }, group: h, partitions: [0] }
  M: { group: h, subscribe: true }
  U: { sessions: { write: shop, read: far } }
  T: { group: k, subscribe: true, producer: { transactional.id: x } }
invariants:
  - one-row-per-event
  - name: no-orphans
    database: shop
    sql: SELECT id FROM orders WHERE note IS NULL
    message: { en: An order has no note., ru: У заказа нет примечания. }
steps:
  - A1: { produce: e1 }
    fault: { kind: lost-reply }
    expect: { client: no-reply, server: done }
  - A1: { produce: { event: e1, key: other, count: 3 } }
  - A1: { produce: { topic: t, key: k, value: "plain ${cursor}", headers: [{ trace: "${cursor}" }] } }
  - A1: { enqueue: e2 }
    as: queued
  - A1: { ack: queued }
    as: sent
  - A1: { enqueue: { event: e1, partition: 0 } }
    as: other
  - A1: { nack: { record: other, error: NOT_ENOUGH_REPLICAS } }
  - A2: { fetch: { max: 3, partition: 0 } }
    first-partition: 0
    as: batch
    expect: { records: [e1, { event: e1, key: other, offset: 1 }] }
  - A2.write: INSERT INTO orders VALUES ($1, $2)
    params: [7, ~]
    each: batch
    concludes: { outcome: applied, record: "${each}" }
    fault: { sql: [{ kind: lost-reply, noticed: 5s, occurrence: 2 }] }
    expect: { count: 1, tag: INSERT 0 1, error: 23505, constraint: orders_pkey }
  - A2.read: SELECT id, note FROM orders WHERE id = ${batch.first.key}
    unless: batch
    expect: { rows: [[1, ~]], blocked: [A2.read], resumed: { A2.read: 1 } }
  - A2: { commit-offset: { offsets: { 0: 1 }, metadata: why, async: true } }
  - A2: { seek: { partition: 0, offset: "${batch.last.offset}" } }
  - A2: { effect: { name: mail, event: "${batch.first.event}" } }
  - M: join
  - M: leave
  - run: { process: p, until: idle }
  - run: { process: p, until: { operation: commit, occurrence: 2 } }
    fault: { commit: { delay: later } }
    expect: { outcome: unknown }
  - say: { en: Now it gets worse., ru: Дальше хуже. }
  - crash: p
    label: at-last
    ask: { en: What does it remember?, ru: Что он помнит? }
    say: { en: It dies., ru: Он падает. }
  - restart: p
  - kill-session: A2.read
  - recreate-slot: relay
  - run: { process: service, request: { order_id: order-7, customer_id: anna } }
  - freeze: M
  - advance: 90s
  - U.write: UPDATE orders SET note = 'paid' WHERE id = 'order-0'
    writes: { item: order-0, value: paid }
  - U.write: DELETE FROM orders WHERE id = 'order-0'
    writes: { item: order-0, value: ~ }
  - replay: { replica: far, commits: 1 }
  - replay: far
    expect: { lsn: { far: 0/3 } }
  - U.read: SELECT id, note FROM orders
    reads: { item: order-0, key: id, value: note }
  - U.read: SELECT FROM orders WHERE id = 'order-0'
    reads: order-0
  - thaw: M
  - rebalance: { group: g, without: [p] }
  - add-partitions: { topic: t, partitions: 3 }
  - delete-records: { topic: t, partition: 0, before: 1 }
  - broker: { refuse: { event: e1, error: NOT_ENOUGH_REPLICAS } }
  - broker: down
  - check:
      tables: { shop.orders: [[order-0, ~], { id: order-1 }] }
      lag: { g: { t: { 0: 1 } } }
      log: { t: { 0: [e1] } }
      assignment: { g: { p: [0, 1] } }
      ledger: [[mail, e1]]
  - T: init-transactions
  - T: begin-transaction
  - T: { send-offsets: { topic: v, partition: 0, offset: 1 } }
  - T: commit-transaction
    fault: lost-reply
  - T: abort-transaction
  - T: { pause: { topic: v, partition: 0 } }
  - T: resume
  - broker: { stall: 2 }
  - check:
      paused: { T: { v: [0] } }
      transactions: { x: open }
      last-stable-offset: { v: { 0: 0 } }
      high-watermark: { v: { 0: 1 } }
      replicas: { v: { 0: { leader: 1, in-sync: [1, 3], log-end: { 2: 0 } } } }
  - stop: p
  - reset-offsets: { group: g, to: earliest }
  - start: p
  - run: { until: idle }
    times: 2
  - postgres: down
branches:
  first:
    title: { en: The first end, ru: Первый конец }
    groups: { g: { reset: latest } }
    end:
      offsets: { g: { t: { 0: 1, 1: "-" } } }
      violates: { inbox: [], no-inbox: [one-row-per-event] }
  second:
    steps:
      - run: p
    end: { violates: [one-row-per-event] }
