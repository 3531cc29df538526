# The traps of the case are in test/suites/lessons/server-cases/c04-traps-of-waiting.yaml.
id: c04-on-conflict-waits
title:
  en: ON CONFLICT DO NOTHING waits
  ru: ON CONFLICT DO NOTHING ждёт
teaches:
  en: The same INSERT answers 0 rows or 1, and which of them another session decides later.
  ru: Один и тот же INSERT отвечает 0 строк или 1, и решает это позже другая сессия.

databases:
  shop:
    schema: ./consumer.sql
    roles: { marker: inbox, effect: biz }
topics:
  payments: { partitions: 2 }
events:
  e1: { topic: payments, key: order-1, value: { event_id: e1 } }
groups:
  g: { topic: payments, reset: earliest, committed: { 0: 0, 1: 0 } }
actors:
  C1: { database: shop, group: g, partitions: [0] }
  C2: { database: shop, group: g, partitions: [1] }
invariants:
  - one-row-per-event
  - marker-with-row
  - no-lost-event
  - contiguous-checkpoint
  - honest-outcome

steps:
  - producer: { produce: { event: e1, partition: 0 } }
  - producer: { produce: { event: e1, partition: 1 } }
  - C1: fetch
    as: record
    expect: { records: [e1] }
  - C2: fetch
    as: record
    expect: { records: [e1] }
  - C1: BEGIN
  - C1: INSERT INTO inbox VALUES ('g', ${record.event}) ON CONFLICT DO NOTHING
    expect: { count: 1 }
  - C1: INSERT INTO biz VALUES (${record.event})
  - C2: BEGIN

branches:
  commit:
    title: { en: C1 commits, ru: C1 делает commit }
    steps:
      - C2: INSERT INTO inbox VALUES ('g', ${record.event}) ON CONFLICT DO NOTHING
        expect: { blocked: C1, count: 0 }
      - C1: COMMIT
        expect: { tag: COMMIT, resumed: { C2: 0 } }
        concludes: applied
      - C2: ROLLBACK
        concludes: already-applied
      - C1: { commit-offset: 1 }
      - C2: { commit-offset: 1 }
    end:
      tables: { shop.inbox: [[g, e1]], shop.biz: [[e1]] }
      offsets: { g: { payments: { 0: 1, 1: 1 } } }
      violates: []
  rollback:
    title: { en: C1 rolls back, ru: C1 откатывается }
    steps:
      - C2: INSERT INTO inbox VALUES ('g', ${record.event}) ON CONFLICT DO NOTHING
        expect: { blocked: C1, count: 1 }
      - C1: ROLLBACK
        expect: { tag: ROLLBACK, resumed: { C2: 1 } }
      - C2: INSERT INTO biz VALUES (${record.event})
      - C2: COMMIT
        expect: { tag: COMMIT }
        concludes: applied
      - C2: { commit-offset: 1 }
      - C1: INSERT INTO inbox VALUES ('g', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 0 }
        concludes: already-applied
      - C1: { commit-offset: 1 }
    end:
      tables: { shop.inbox: [[g, e1]], shop.biz: [[e1]] }
      offsets: { g: { payments: { 0: 1, 1: 1 } } }
      violates: []
  killed:
    title: { en: the backend of C1 is killed, ru: backend C1 убит }
    steps:
      - C2: INSERT INTO inbox VALUES ('g', ${record.event}) ON CONFLICT DO NOTHING
        expect: { blocked: C1, count: 1 }
      - kill-session: C1
        expect: { resumed: { C2: 1 } }
      - C2: INSERT INTO biz VALUES (${record.event})
      - C2: COMMIT
        expect: { tag: COMMIT }
        concludes: applied
      - C2: { commit-offset: 1 }
      - C1: COMMIT
        expect: { error: 57P01 }
        concludes: unknown
        say:
          en: C1 learns of it at its COMMIT, and keeps its offset.
          ru: C1 узнаёт об этом на своём COMMIT и не двигает offset.
      - restart: C1
      - C1: fetch
        as: record
        expect: { records: [e1] }
      - C1: INSERT INTO inbox VALUES ('g', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 0 }
        concludes: already-applied
      - C1: { commit-offset: 1 }
    end:
      tables: { shop.inbox: [[g, e1]], shop.biz: [[e1]] }
      offsets: { g: { payments: { 0: 1, 1: 1 } } }
      violates: []
