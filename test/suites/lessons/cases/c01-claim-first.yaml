id: c01-claim-first
title:
  en: Claim first, work later
  ru: Сначала маркер, потом работа
teaches:
  en: A marker that is committed before the work says "done" of work that may never happen. One crash drops one event in silence.
  ru: Маркер, закоммиченный до работы, говорит «сделано» о работе, которой может и не быть. При каждом таком падении молча теряется одно событие.

databases:
  billing:
    schema: |
      CREATE TABLE inbox (
        consumer text NOT NULL,
        event_id text NOT NULL,
        status text NOT NULL DEFAULT 'done',
        PRIMARY KEY (consumer, event_id)
      );
      CREATE TABLE biz (event_id text NOT NULL);
    roles: { marker: inbox, effect: biz }
topics:
  orders: { partitions: 1, records: [e1] }
events:
  e1: { topic: orders, key: order-7, value: { event_id: e1 } }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
actors:
  C1: { database: billing, group: billing }
invariants: [marker-with-row, no-lost-event, honest-outcome, drained]

include: ./consumer.yaml
steps:
  - C1: { do: receive }

branches:
  claim-first:
    title: { en: the marker has a transaction of its own, ru: у маркера своя транзакция }
    steps:
      - C1: { do: claim }
      - { C1: { do: work }, fault: crash-before }
      - restart: C1
      - C1: { do: skip }
    end:
      tables:
        billing.inbox: [[billing, e1, done]]
        billing.biz: []
      offsets: { billing: { orders: { 0: 1 } } }
      violates: [marker-with-row, no-lost-event, honest-outcome]

  deleted-on-error:
    title: { en: the marker is deleted on error, ru: при ошибке маркер удаляется }
    steps:
      - C1: { do: claim }
      - { C1: { do: work }, fault: { error: 40001 } }
      - C1: DELETE FROM inbox WHERE event_id = ${batch.event}
        fault: crash-before
      - restart: C1
      - C1: { do: skip }
    end:
      tables:
        billing.inbox: [[billing, e1, done]]
        billing.biz: []
      offsets: { billing: { orders: { 0: 1 } } }
      violates: [marker-with-row, no-lost-event, honest-outcome]

  same-transaction:
    title: { en: marker and work in one transaction, ru: маркер и работа в одной транзакции }
    steps:
      - { C1: { do: handle, from: begin }, fault: { work: crash-before } }
      - { restart: C1, expect: { tables: { billing.inbox: [] } } }
      - C1: { do: handle }
    end:
      tables:
        billing.inbox: [[billing, e1, done]]
        billing.biz: [[e1]]
      offsets: { billing: { orders: { 0: 1 } } }
      violates: []

  pending-then-done:
    title: { en: "the marker has two states", ru: "у маркера два состояния" }
    steps:
      - C1: INSERT INTO inbox VALUES ('billing', ${batch.event}, 'pending')
      - { C1: { do: work }, fault: crash-before }
      - restart: C1
      - C1: { do: handle, until: claim }
      - C1: UPDATE inbox SET status = 'done' WHERE event_id = ${batch.event} AND status = 'pending'
        expect: { count: 1 }
      - C1: { do: handle, from: work }
    end:
      tables:
        billing.inbox: [[billing, e1, done]]
        billing.biz: [[e1]]
      offsets: { billing: { orders: { 0: 1 } } }
      violates: []
