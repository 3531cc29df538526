# SERIALIZABLE, the other half of the case, is in test/suites/lessons/server-cases/c03-serializable.yaml.
id: c03-select-then-insert
title:
  en: SELECT, then INSERT
  ru: SELECT, потом INSERT
teaches:
  en: Two consumers that look first both find nothing. Without a unique key both write; with one the second is refused, and takes that for "already applied".
  ru: Два консюмера, которые сначала проверяют, оба видят «пусто». Без уникального ключа пишут оба; с ключом второй получает отказ и понимает его как «уже применено».

databases:
  shop:
    schema: |
      CREATE TABLE seen (event_id text NOT NULL);
      CREATE TABLE inbox (event_id text PRIMARY KEY);
      CREATE TABLE biz (event_id text NOT NULL);
    roles: { effect: biz }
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
  # Two copies in the log, as after a hand-over of the partition: both consumers have the event at once.
  - producer: { produce: { event: e1, partition: 0 } }
  - producer: { produce: { event: e1, partition: 1 } }
  - C1: fetch
    as: record
    expect: { records: [e1] }
  - C2: fetch
    as: record
    expect: { records: [e1] }
  - C1: BEGIN
  - C2: BEGIN

branches:
  no-key:
    title: { en: no unique key, ru: без уникального ключа }
    steps:
      - C1: SELECT event_id FROM seen WHERE event_id = ${record.event}
        expect: { rows: [] }
      - C2: SELECT event_id FROM seen WHERE event_id = ${record.event}
        expect: { rows: [] }
      - C1: INSERT INTO seen VALUES (${record.event})
        expect: { count: 1 }
      - C1: INSERT INTO biz VALUES (${record.event})
      - C2: INSERT INTO seen VALUES (${record.event})
        expect: { count: 1, blocked: false }
        say:
          en: Nothing is in the way of C2.
          ru: C2 ничто не мешает.
      - C2: INSERT INTO biz VALUES (${record.event})
      - C1: COMMIT
        expect: { tag: COMMIT }
        concludes: applied
      - C2: COMMIT
        expect: { tag: COMMIT }
        concludes: applied
      - C1: { commit-offset: 1 }
      - C2: { commit-offset: 1 }
    end:
      tables: { shop.seen: [[e1], [e1]], shop.inbox: [], shop.biz: [[e1], [e1]] }
      offsets: { g: { payments: { 0: 1, 1: 1 } } }
      violates: [one-row-per-event]
  unique-key:
    title: { en: a unique key, ru: с уникальным ключом }
    steps:
      - C1: SELECT event_id FROM inbox WHERE event_id = ${record.event}
        expect: { rows: [] }
      - C2: SELECT event_id FROM inbox WHERE event_id = ${record.event}
        expect: { rows: [] }
      - C1: INSERT INTO inbox VALUES (${record.event})
        expect: { count: 1 }
      - C1: INSERT INTO biz VALUES (${record.event})
      - C2: INSERT INTO inbox VALUES (${record.event})
        expect: { blocked: C1, error: "23505", constraint: inbox_pkey }
        say:
          en: C2 waits until it is certain whether C1 has the key.
          ru: C2 ждёт, пока не станет ясно, остался ли ключ за C1.
      - C1: COMMIT
        expect: { tag: COMMIT, resumed: [C2] }
        concludes: applied
      - C2: INSERT INTO biz VALUES (${record.event})
        expect: { error: 25P02 }
      - C2: ROLLBACK
        concludes: already-applied
      - C1: { commit-offset: 1 }
      - C2: { commit-offset: 1 }
    end:
      tables: { shop.seen: [], shop.inbox: [[e1]], shop.biz: [[e1]] }
      offsets: { g: { payments: { 0: 1, 1: 1 } } }
      violates: []
