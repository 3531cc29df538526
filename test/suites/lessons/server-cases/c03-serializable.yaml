# SERIALIZABLE: runs on a server.
id: c03-serializable
title:
  en: SELECT, then INSERT under SERIALIZABLE
  ru: SELECT, потом INSERT на SERIALIZABLE
teaches:
  en: SERIALIZABLE notices without any key that both consumers have read what the other writes. One of them gets 40001 and has to begin anew.
  ru: SERIALIZABLE и без ключа замечает, что каждый консюмер прочитал то, что пишет другой. Один из них получает 40001 и должен начать заново.

databases:
  shop:
    schema: |
      CREATE TABLE seen (event_id text NOT NULL);
      CREATE TABLE biz (event_id text NOT NULL);
    roles: { marker: seen, effect: biz }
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
  - no-lost-event
  - honest-outcome

steps:
  - producer: { produce: { event: e1, partition: 0 } }
  - producer: { produce: { event: e1, partition: 1 } }
  - C1: fetch
    as: record
  - C2: fetch
    as: record
  - C1: BEGIN ISOLATION LEVEL SERIALIZABLE
  - C2: BEGIN ISOLATION LEVEL SERIALIZABLE
  - C1: SELECT event_id FROM seen WHERE event_id = ${record.event}
    expect: { rows: [] }
  - C2: SELECT event_id FROM seen WHERE event_id = ${record.event}
    expect: { rows: [] }
  - C1: INSERT INTO seen VALUES (${record.event})
  - C1: INSERT INTO biz VALUES (${record.event})
  - C2: INSERT INTO seen VALUES (${record.event})
    expect: { count: 1, blocked: false }
  - C2: INSERT INTO biz VALUES (${record.event})
  - C1: COMMIT
    expect: { tag: COMMIT }
    concludes: applied
  - C2: COMMIT
    expect: { error: "40001" }
    say:
      en: No order of the two, one after the other, would have given both of them nothing to read.
      ru: Ни при каком порядке, один за другим, оба не прочитали бы «пусто».
  - C2: BEGIN ISOLATION LEVEL SERIALIZABLE
  - C2: SELECT event_id FROM seen WHERE event_id = ${record.event}
    expect: { rows: [[e1]] }
  - C2: ROLLBACK
    concludes: already-applied
  - C1: { commit-offset: 1 }
  - C2: { commit-offset: 1 }
end:
  tables: { shop.seen: [[e1]], shop.biz: [[e1]] }
  offsets: { g: { payments: { 0: 1, 1: 1 } } }
  violates: []
