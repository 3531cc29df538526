# A statement that reads again after its wait, and levels above READ COMMITTED: runs on a server.
id: c04-traps-of-waiting
title:
  en: What an INSERT that has waited does not see
  ru: Чего не видит INSERT после ожидания
teaches:
  en: A statement keeps the snapshot that it began with, also when it has waited. "Insert, else select" in one statement can come back empty. Above READ COMMITTED the wait ends in 40001.
  ru: Запрос держит снимок, с которым начался, даже если ждал. «Вставить, иначе прочитать» одним запросом может вернуть пустоту. Выше READ COMMITTED ожидание кончается ошибкой 40001.

databases:
  shop:
    schema: |
      CREATE TABLE inbox (consumer text NOT NULL, event_id text NOT NULL, PRIMARY KEY (consumer, event_id));
      CREATE TABLE biz (event_id text NOT NULL);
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
  - honest-outcome

steps:
  - producer: { produce: { event: e1, partition: 0 } }
  - producer: { produce: { event: e1, partition: 1 } }
  - C1: fetch
    as: record
  - C2: fetch
    as: record
  - C1: BEGIN
  - C1: INSERT INTO inbox VALUES ('g', ${record.event}) ON CONFLICT DO NOTHING
    expect: { count: 1 }
  - C1: INSERT INTO biz VALUES (${record.event})

branches:
  insert-or-select:
    title: { en: "insert, else select, in one statement", ru: "вставить, иначе прочитать — одним запросом" }
    steps:
      - C2: BEGIN
      - C2: |
          WITH ins AS (
            INSERT INTO inbox VALUES ('g', ${record.event}) ON CONFLICT DO NOTHING RETURNING event_id
          )
          SELECT event_id, 'new' AS how FROM ins
          UNION ALL SELECT event_id, 'known' FROM inbox WHERE consumer = 'g' AND event_id = ${record.event}
        expect: { blocked: C1, rows: [] }
        say:
          en: Neither new nor known. The row was not inserted, and it is not in the snapshot of this statement.
          ru: Ни новой, ни известной. Строка не вставлена, а в снимке этого запроса её нет.
      - C1: COMMIT
        expect: { resumed: { C2: 0 } }
        concludes: applied
      - C2: SELECT event_id FROM inbox WHERE consumer = 'g' AND event_id = ${record.event}
        expect: { rows: [[e1]] }
        say:
          en: The next statement of the same transaction sees it.
          ru: Следующий запрос той же транзакции её видит.
      - C2: ROLLBACK
        concludes: already-applied
      - C1: { commit-offset: 1 }
      - C2: { commit-offset: 1 }
    end:
      tables: { shop.inbox: [[g, e1]], shop.biz: [[e1]] }
      offsets: { g: { payments: { 0: 1, 1: 1 } } }
      violates: []
  repeatable-read:
    title: { en: REPEATABLE READ, ru: REPEATABLE READ }
    steps:
      - C2: BEGIN ISOLATION LEVEL REPEATABLE READ
      - C2: INSERT INTO inbox VALUES ('g', ${record.event}) ON CONFLICT DO NOTHING
        expect: { blocked: C1, error: "40001" }
      - C1: COMMIT
        expect: { resumed: [C2] }
        concludes: applied
      - C2: ROLLBACK
      - C2: BEGIN ISOLATION LEVEL REPEATABLE READ
      - C2: INSERT INTO inbox VALUES ('g', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 0 }
        say:
          en: Begun anew, the transaction has a snapshot in which the row is there.
          ru: У транзакции, начатой заново, строка в снимке есть.
      - C2: ROLLBACK
        concludes: already-applied
      - C1: { commit-offset: 1 }
      - C2: { commit-offset: 1 }
    end:
      tables: { shop.inbox: [[g, e1]], shop.biz: [[e1]] }
      offsets: { g: { payments: { 0: 1, 1: 1 } } }
      violates: []
  serializable:
    title: { en: SERIALIZABLE, ru: SERIALIZABLE }
    steps:
      - C2: BEGIN ISOLATION LEVEL SERIALIZABLE
      - C2: INSERT INTO inbox VALUES ('g', ${record.event}) ON CONFLICT DO NOTHING
        expect: { blocked: C1, error: "40001" }
      - C1: COMMIT
        expect: { resumed: [C2] }
        concludes: applied
      - C2: ROLLBACK
      - C2: BEGIN ISOLATION LEVEL SERIALIZABLE
      - C2: INSERT INTO inbox VALUES ('g', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 0 }
      - C2: ROLLBACK
        concludes: already-applied
      - C1: { commit-offset: 1 }
      - C2: { commit-offset: 1 }
    end:
      tables: { shop.inbox: [[g, e1]], shop.biz: [[e1]] }
      offsets: { g: { payments: { 0: 1, 1: 1 } } }
      violates: []
