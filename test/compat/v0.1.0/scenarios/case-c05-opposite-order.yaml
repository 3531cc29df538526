id: case-c05-opposite-order
title:
  en: Two batches, opposite order
  ru: Две пачки в обратном порядке
teaches:
  en: Batches that take the same keys in opposite order end in a deadlock. The victim has stored nothing, and its offsets must stay.
  ru: Пачки, которые берут одни ключи в обратном порядке, приходят к взаимной блокировке. Жертва не сохранила ничего, и её offset должен остаться на месте.

databases:
  shop:
    schema: ./consumer.sql
    roles: { marker: inbox, effect: biz }
topics:
  payments: { partitions: 2 }
events:
  e1: { topic: payments, value: { event_id: e1 } }
  e2: { topic: payments, value: { event_id: e2 } }
  e3: { topic: payments, value: { event_id: e3 } }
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
  - producer: { produce: { event: e2, partition: 0 } }
  - producer: { produce: { event: e2, partition: 1 } }
  - producer: { produce: { event: e1, partition: 1 } }
  - C1: BEGIN
  - C1: INSERT INTO inbox VALUES ('g', 'e1') ON CONFLICT DO NOTHING
    expect: { count: 1 }
  - C2: BEGIN

branches:
  retried:
    title: { en: the victim is retried, ru: жертва повторяет }
    steps:
      - C1: fetch
        as: batch
        expect: { records: [e1, e2] }
      - C2: fetch
        as: batch
        expect: { records: [e2, e1] }
      - C2: INSERT INTO inbox VALUES ('g', 'e2') ON CONFLICT DO NOTHING
        expect: { count: 1 }
      - C1: INSERT INTO inbox VALUES ('g', 'e2') ON CONFLICT DO NOTHING
        expect: { blocked: C2, count: 1 }
      - C2: INSERT INTO inbox VALUES ('g', 'e1') ON CONFLICT DO NOTHING
        expect: { error: 40P01, resumed: { C1: 1 } }
        say:
          en: Here whoever closes the circle is the victim. A busy server may pick the other one.
          ru: Здесь жертва — тот, кто замкнул круг. Нагруженный сервер может выбрать и другого.
      - C1: INSERT INTO biz VALUES ('e1'), ('e2')
      - C1: COMMIT
        expect: { tag: COMMIT }
        concludes: { outcome: applied, record: "${batch}" }
      - C1: { commit-offset: 2 }
      - C2: ROLLBACK
        expect: { offsets: { g: { payments: { 1: 0 } } } }
      - C2: BEGIN
      - C2: INSERT INTO inbox VALUES ('g', 'e2') ON CONFLICT DO NOTHING
        expect: { count: 0 }
      - C2: INSERT INTO inbox VALUES ('g', 'e1') ON CONFLICT DO NOTHING
        expect: { count: 0 }
      - C2: ROLLBACK
        concludes: { outcome: already-applied, record: "${batch}" }
      - C2: { commit-offset: 2 }
    end:
      tables: { shop.inbox: [[g, e1], [g, e2]], shop.biz: [[e1], [e2]] }
      log: { payments: { 0: [e1, e2], 1: [e2, e1] } }
      offsets: { g: { payments: { 0: 2, 1: 2 } } }
      violates: []
  sorted:
    title: { en: keys are sorted first, ru: ключи сначала сортируются }
    steps:
      - C1: fetch
        as: batch
      - C2: fetch
        as: batch
      - C2: INSERT INTO inbox VALUES ('g', 'e1') ON CONFLICT DO NOTHING
        expect: { blocked: C1, count: 0 }
      - C1: INSERT INTO inbox VALUES ('g', 'e2') ON CONFLICT DO NOTHING
        expect: { count: 1, blocked: false }
      - C1: INSERT INTO biz VALUES ('e1'), ('e2')
      - C1: COMMIT
        expect: { tag: COMMIT, resumed: { C2: 0 } }
        concludes: { outcome: applied, record: "${batch}" }
      - C1: { commit-offset: 2 }
      - C2: INSERT INTO inbox VALUES ('g', 'e2') ON CONFLICT DO NOTHING
        expect: { count: 0 }
      - C2: ROLLBACK
        concludes: { outcome: already-applied, record: "${batch}" }
      - C2: { commit-offset: 2 }
    end:
      tables: { shop.inbox: [[g, e1], [g, e2]], shop.biz: [[e1], [e2]] }
      log: { payments: { 0: [e1, e2], 1: [e2, e1] } }
      offsets: { g: { payments: { 0: 2, 1: 2 } } }
      violates: []
  offsets-committed:
    title: { en: the victim's offsets are committed, ru: offset жертвы подтверждён }
    steps:
      - producer: { produce: { event: e3, partition: 1 } }
      - C1: fetch
        as: batch
      - C2: fetch
        as: batch
        expect: { records: [e2, e1, e3] }
      - C2: INSERT INTO inbox VALUES ('g', 'e2') ON CONFLICT DO NOTHING
        expect: { count: 1 }
      - C1: INSERT INTO inbox VALUES ('g', 'e2') ON CONFLICT DO NOTHING
        expect: { blocked: C2, count: 1 }
      - C2: INSERT INTO inbox VALUES ('g', 'e1') ON CONFLICT DO NOTHING
        expect: { error: 40P01, resumed: { C1: 1 } }
      - C1: INSERT INTO biz VALUES ('e1'), ('e2')
      - C1: COMMIT
        concludes: { outcome: applied, record: "${batch}" }
      - C1: { commit-offset: 2 }
      - C2: ROLLBACK
      - C2: { commit-offset: 3 }
        say:
          en: C2 moves on past a batch of which it has stored nothing. e3 was in no other.
          ru: C2 уходит за пачку, из которой ничего не сохранил. e3 не было больше нигде.
      - crash: C2
      - restart: C2
      - C2: fetch
        expect: { records: [] }
    end:
      tables: { shop.inbox: [[g, e1], [g, e2]], shop.biz: [[e1], [e2]] }
      log: { payments: { 0: [e1, e2], 1: [e2, e1, e3] } }
      offsets: { g: { payments: { 0: 2, 1: 3 } } }
      violates: [no-lost-event, contiguous-checkpoint]
