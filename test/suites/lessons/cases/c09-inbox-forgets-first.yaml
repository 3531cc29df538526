id: c09-inbox-forgets-first
title:
  en: The inbox forgets first
  ru: Inbox забывает первым
teaches:
  en: An inbox is safe only if its TTL ≥ max(log retention, DLQ retention, offset reset, outbox replay).
  ru: Inbox защищает, только если его TTL ≥ max(retention лога, retention DLQ, глубина сброса offset и повтора outbox).

databases:
  billing:
    schema: |
      CREATE TABLE inbox (
        consumer text NOT NULL,
        event_id text NOT NULL,
        seen_at timestamptz NOT NULL DEFAULT now(),
        PRIMARY KEY (consumer, event_id)
      );
      CREATE TABLE biz (event_id text NOT NULL, order_id text NOT NULL);
    roles: { marker: inbox, effect: biz }
  history:
    schema: history
    rows:
      inbox: [[e0]]
      history_events: [[e0, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
topics:
  orders: { partitions: 1, config: { retention.ms: 7d }, records: [e1] }
  orders.dlq: { partitions: 1, config: { retention.ms: 14d } }
events:
  e1: { topic: orders, key: order-7, value: { event_id: e1 } }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
  redrive: { topic: orders.dlq, reset: earliest, committed: { 0: 0 } }
actors:
  C1: { database: billing, group: billing }
  Op: { database: billing, group: redrive }
  Cl: { sessions: { billing: billing, history: history } }
invariants:
  - no-lost-event
  - once-per-fact: { table: billing.biz, fact: order_id }

include: ./consumer.yaml
define:
  work: INSERT INTO biz VALUES (${batch.event}, ${batch.key})
  clean: DELETE FROM inbox WHERE seen_at < now() - $1::interval
  dead-letter:
    - produce: { topic: orders.dlq, key: "${batch.key}", value: "${batch.value}" }
    - acknowledge
  redrive:
    - receive
    - produce: { topic: orders, key: "${batch.key}", value: "${batch.value}" }
    - acknowledge

steps:
  - C1: { do: handle, until: acknowledge }

branches:
  dead-letter:
    title: { en: a dead letter outlives the inbox row, ru: dead letter переживает строку inbox }
    steps:
      - C1: { do: dead-letter }
      - advance: 8d
      - { Cl.billing: { do: clean }, params: [7 days], expect: { count: 1 } }
      - Op: { do: redrive }
      - C1: { do: handle }
    end:
      tables:
        billing.inbox: [{ consumer: billing, event_id: e1, seen_at: "2026-10-11 09:00:00+00" }]
        billing.biz: [[e1, order-7], [e1, order-7]]
      log: { orders: { 0: [{ event: e1, offset: 1 }] }, orders.dlq: { 0: [e1] } }
      offsets: { billing: { orders: { 0: 2 } }, redrive: { orders.dlq: { 0: 1 } } }
      violates: [once-per-fact]

  offset-reset:
    title: { en: the offsets are reset to earliest, ru: offset сброшен на earliest }
    steps:
      - C1: { do: acknowledge }
      - advance: 6d
      - { Cl.billing: { do: clean }, params: [5 days], expect: { count: 1 } }
      - C1: { seek: { offset: 0 } }
      - C1: { do: handle }
    end:
      tables:
        billing.inbox: [{ consumer: billing, event_id: e1, seen_at: "2026-10-09 09:00:00+00" }]
        billing.biz: [[e1, order-7], [e1, order-7]]
      log: { orders: { 0: [e1] }, orders.dlq: { 0: [] } }
      offsets: { billing: { orders: { 0: 1 } } }
      violates: [once-per-fact]

  safe-ttl:
    title: { en: the inbox remembers longest, ru: inbox помнит дольше всех }
    steps:
      - C1: { do: dead-letter }
      - advance: 8d
      - { Cl.billing: { do: clean }, params: [14 days], expect: { count: 0 } }
      - Op: { do: redrive }
      - C1: { do: skip }
    end:
      tables:
        billing.inbox: [{ consumer: billing, event_id: e1, seen_at: "2026-10-03 09:00:00+00" }]
        billing.biz: [[e1, order-7]]
      log: { orders: { 0: [{ event: e1, offset: 1 }] }, orders.dlq: { 0: [e1] } }
      offsets: { billing: { orders: { 0: 2 } }, redrive: { orders.dlq: { 0: 1 } } }
      violates: []

  built-in-schema:
    title: { en: a foreign key refuses the clean-up, ru: внешний ключ не даёт почистить }
    steps:
      - C1: { do: acknowledge }
      - Cl.history: DELETE FROM inbox WHERE event_id = 'e0'
        expect: { error: "23503", constraint: history_events_event_id_fkey }
    end:
      tables:
        billing.inbox: [{ consumer: billing, event_id: e1, seen_at: "2026-10-03 09:00:00+00" }]
        billing.biz: [[e1, order-7]]
        history.inbox: [[e0]]
      log: { orders.dlq: { 0: [] } }
      offsets: { billing: { orders: { 0: 1 } } }
      violates: []
