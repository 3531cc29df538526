id: c05-opposite-order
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
  payments:
    partitions: 2
    records:
      - { event: e1, partition: 0 }
      - { event: e2, partition: 0 }
      - { event: e2, partition: 1 }
      - { event: e1, partition: 1 }
events:
  e1: { topic: payments, value: { event_id: e1 } }
  e2: { topic: payments, value: { event_id: e2 } }
  e3: { topic: payments, value: { event_id: e3 } }
groups:
  billing: { topic: payments, reset: earliest, committed: { 0: 0, 1: 0 } }
actors:
  C1: { database: shop, group: billing, partitions: [0] }
  C2: { database: shop, group: billing, partitions: [1] }
invariants: [one-row-per-event, marker-with-row, no-lost-event, contiguous-checkpoint, honest-outcome]

include: ./consumer.yaml
define:
  deadlock:
    - C2: { do: handle, until: claim }
    - { C2: { do: insert-marker }, params: [e2] }
    - { C1: { do: insert-marker }, params: [e2], expect: { blocked: C2, count: 1 } }
    - { C2: { do: insert-marker }, params: [e1], expect: { error: 40P01 } }
    - C1: { do: handle, from: work }
    - C2: ROLLBACK

steps:
  - C1: { do: handle, until: claim }
  - { C1: { do: insert-marker }, params: [e1] }

branches:
  retried:
    title: { en: the victim is retried, ru: жертва повторяет }
    steps:
      - do: deadlock
      - C2: { do: skip, from: claim }
    end:
      tables: { shop.inbox: [[billing, e1], [billing, e2]], shop.biz: [[e1], [e2]] }
      log: { payments: { 0: [e1, e2], 1: [e2, e1] } }
      offsets: { billing: { payments: { 0: 2, 1: 2 } } }
      violates: []

  sorted:
    title: { en: keys are sorted first, ru: ключи сначала сортируются }
    steps:
      - C2: { do: handle, until: claim }
      - { C2: { do: insert-marker }, params: [e1], expect: { blocked: C1, count: 0 } }
      - { C1: { do: insert-marker }, params: [e2], expect: { blocked: false } }
      - C1: { do: handle, from: work }
      - { C2: { do: insert-marker }, params: [e2], expect: { count: 0 } }
      - { C2: ROLLBACK, concludes: { outcome: already-applied, record: "${batch}" } }
      - C2: { do: acknowledge }
    end:
      tables: { shop.inbox: [[billing, e1], [billing, e2]], shop.biz: [[e1], [e2]] }
      log: { payments: { 0: [e1, e2], 1: [e2, e1] } }
      offsets: { billing: { payments: { 0: 2, 1: 2 } } }
      violates: []

  offsets-committed:
    title: { en: the victim's offsets are committed, ru: offset жертвы подтверждён }
    steps:
      - producer: { produce: { event: e3, partition: 1 } }
      - do: deadlock
      - C2: { do: acknowledge }
      - restart: C2
      - { C2: fetch, expect: { records: [] } }
    end:
      tables: { shop.inbox: [[billing, e1], [billing, e2]], shop.biz: [[e1], [e2]] }
      log: { payments: { 0: [e1, e2], 1: [e2, e1, e3] } }
      offsets: { billing: { payments: { 0: 2, 1: 3 } } }
      violates: [no-lost-event, contiguous-checkpoint]
