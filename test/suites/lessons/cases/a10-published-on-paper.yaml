id: a10-published-on-paper
title:
  en: Published on paper
  ru: Опубликовано на бумаге
teaches:
  en: An asynchronous produce returns when the record is queued, not when the broker has it. Mark a row only after the ack.
  ru: Асинхронный produce возвращается, когда запись встала в очередь, а не когда она есть у брокера. Отмечать строку можно только после ack.

databases:
  orders:
    schema: |
      CREATE TABLE outbox (
        id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        event_id text NOT NULL UNIQUE,
        key text NOT NULL,
        created_at timestamptz NOT NULL DEFAULT now(),
        published_at timestamptz
      );
      CREATE TABLE relay_metrics (relay text PRIMARY KEY, sent integer NOT NULL);
    roles: { source: { table: outbox, pending: published_at } }
    rows: { relay_metrics: [[R1, 0]] }
topics:
  orders: { partitions: 1 }
actors:
  W1: { database: orders }
  R1: { database: orders }
invariants: [no-lost-event]

include: ./relay.yaml
define:
  poll: { sql: "SELECT event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id", as: batch }
  queue:
    - poll
    - enqueue: { topic: orders, key: "${batch.key}", value: { event_id: "${batch.event_id}" } }
      as: queued
  record-as-sent: [BEGIN, mark, UPDATE relay_metrics SET sent = sent + 1, COMMIT]

steps:
  - { W1: { do: write }, params: [e1, order-7] }

branches:
  marked-when-queued:
    title: { en: the row is marked when the record is queued, ru: "строка отмечена, когда запись встала в очередь" }
    steps:
      - broker: down
      - R1: { do: queue }
      - R1: { do: record-as-sent }
      - { R1: { nack: queued }, expect: { error: REQUEST_TIMED_OUT } }
      - broker: up
      - { R1: { do: poll }, expect: { rows: [] } }
    end:
      tables:
        orders.outbox: [{ event_id: e1, published_at: "2026-10-03 09:00:00+00" }]
        orders.relay_metrics: [[R1, 1]]
      log: { orders: { 0: [] } }
      violates: [no-lost-event]

  refused-by-acl:
    title:
      { en: "marked when queued, and the broker refuses by ACL", ru: "отмечено в очереди, а брокер отказывает по ACL" }
    steps:
      - broker: { refuse: { topic: orders, error: TOPIC_AUTHORIZATION_FAILED } }
      - R1: { do: queue }
      - R1: { do: record-as-sent }
      - { R1: { ack: queued }, expect: { error: TOPIC_AUTHORIZATION_FAILED } }
      - broker: { accept: { topic: orders } }
      - { R1: { do: poll }, expect: { rows: [] } }
    end:
      tables:
        orders.outbox: [{ event_id: e1, published_at: "2026-10-03 09:00:00+00" }]
        orders.relay_metrics: [[R1, 1]]
      log: { orders: { 0: [] } }
      violates: [no-lost-event]

  marked-after-ack:
    title: { en: the row is marked after the ack, ru: строка отмечена после ack }
    steps:
      - broker: down
      - R1: { do: queue }
      - { R1: { nack: queued }, expect: { error: REQUEST_TIMED_OUT } }
      - broker: up
      - R1: { do: queue }
      - R1: { ack: queued }
      - R1: { do: record-as-sent }
    end:
      tables:
        orders.outbox: [{ event_id: e1, published_at: "2026-10-03 09:00:00+00" }]
        orders.relay_metrics: [[R1, 1]]
      log: { orders: { 0: [e1] } }
      violates: []
