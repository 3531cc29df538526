id: e04-version-guard
title:
  en: The version guard, both ways
  ru: Защита по версии с двух сторон
teaches:
  en: A guard that is read before the transaction lets an event in twice. A guard that is taken first inside the transaction does not, but with two workers it drops an event that comes behind a later one.
  ru: Проверка версии до транзакции пропускает событие дважды. Проверка первым запросом внутри транзакции — нет, но при двух воркерах она отбрасывает событие, пришедшее после более позднего.

databases:
  views:
    schema: |
      CREATE TABLE progress (part int PRIMARY KEY, last_seen int NOT NULL);
      CREATE TABLE totals (event_id text NOT NULL, amount int NOT NULL);
    rows: { progress: [[0, 4]] }
    roles: { effect: totals }
topics:
  orders: { partitions: 1, records: [e5] }
events:
  e5: { topic: orders, key: order-7, value: { event_id: e5, version: 5, amount: 10 } }
  e6: { topic: orders, key: order-7, value: { event_id: e6, version: 6, amount: 20 } }
groups:
  views: { topic: orders, reset: earliest, committed: { 0: 0 } }
actors:
  P: { group: views, sessions: { one: views, two: views } }
invariants:
  - one-row-per-event
  - no-lost-event
  - counter-matches-events: { counter: views.totals.amount, topic: orders, add: amount }

define:
  read-version: SELECT last_seen FROM progress
  guard:
    - BEGIN
    - INSERT INTO progress VALUES (0, $1) ON CONFLICT (part) DO UPDATE SET last_seen = $1 WHERE progress.last_seen < $1
  apply:
    - INSERT INTO totals VALUES ($1, $2)
    - COMMIT
  apply-unguarded: [BEGIN, UPDATE progress SET last_seen = 5, apply]

branches:
  read-outside:
    title: { en: the guard is read before the transaction, ru: версия читается до транзакции }
    steps:
      - producer: { produce: e5 }
      - P: fetch
      - { P.one: { do: read-version }, expect: { rows: [[4]] } }
      - { P.two: { do: read-version }, expect: { rows: [[4]] } }
      - { P.one: { do: apply-unguarded }, params: [e5, 10] }
      - { P.two: { do: apply-unguarded }, params: [e5, 10] }
      - P: { commit-offset: 2 }
    end:
      tables: { views.progress: [[0, 5]], views.totals: [[e5, 10], [e5, 10]] }
      offsets: { views: { orders: { 0: 2 } } }
      violates: [one-row-per-event, counter-matches-events]

  first-inside:
    title: { en: the guard is taken first inside the transaction, ru: версия занимается первым запросом транзакции }
    steps:
      - producer: { produce: e5 }
      - P: fetch
      - { P.one: { do: guard }, params: [5], expect: { count: 1 } }
      - { P.two: { do: guard }, params: [5], expect: { blocked: P.one, count: 0 } }
      - { P.one: { do: apply }, params: [e5, 10] }
      - P.two: ROLLBACK
      - P: { commit-offset: 2 }
    end:
      tables: { views.progress: [[0, 5]], views.totals: [[e5, 10]] }
      offsets: { views: { orders: { 0: 2 } } }
      violates: []

  two-workers:
    title: { en: "the same guard, and the later event first", ru: "та же защита, но позднее событие раньше" }
    steps:
      - producer: { produce: e6 }
      - P: fetch
      - { P.two: { do: guard }, params: [6], expect: { count: 1 } }
      - { P.two: { do: apply }, params: [e6, 20] }
      - { P.one: { do: guard }, params: [5], expect: { count: 0 } }
      - P.one: ROLLBACK
      - P: { commit-offset: 2 }
    end:
      tables: { views.progress: [[0, 6]], views.totals: [[e6, 20]] }
      offsets: { views: { orders: { 0: 2 } } }
      violates: [no-lost-event, counter-matches-events]
