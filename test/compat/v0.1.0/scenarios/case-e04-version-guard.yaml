id: case-e04-version-guard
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
      CREATE TABLE totals (event_id text NOT NULL);
    rows: { progress: [[0, 4]] }
    roles: { effect: totals }
topics:
  orders: { partitions: 1 }
events:
  e5: { topic: orders, key: order-7, value: { event_id: e5, version: 5 } }
  e6: { topic: orders, key: order-7, value: { event_id: e6, version: 6 } }
groups:
  views: { topic: orders, reset: earliest, committed: { 0: 0 } }
actors:
  # One consumer whose workers take its records as they come.
  P: { group: views, sessions: { one: views, two: views } }
invariants:
  - one-row-per-event
  - no-lost-event

steps:
  - producer: { produce: e5 }

branches:
  read-outside:
    title: { en: the guard is read before the transaction, ru: версия читается до транзакции }
    steps:
      - producer: { produce: e5 }
      - P: fetch
        as: batch
        expect: { records: [e5, e5] }
      - P.one: SELECT last_seen FROM progress WHERE part = 0
        expect: { rows: [[4]] }
      - P.two: SELECT last_seen FROM progress WHERE part = 0
        expect: { rows: [[4]] }
        say:
          en: Both workers have read 4. Event 5 is new to both.
          ru: Оба воркера прочитали 4. Для обоих событие 5 новое.
      - P.one: BEGIN
      - P.one: INSERT INTO totals VALUES ('e5')
      - P.one: UPDATE progress SET last_seen = 5 WHERE part = 0
        expect: { count: 1 }
      - P.two: BEGIN
      - P.two: INSERT INTO totals VALUES ('e5')
      - P.two: UPDATE progress SET last_seen = 5 WHERE part = 0
        expect: { blocked: P.one, count: 1 }
      - P.one: COMMIT
        expect: { resumed: { P.two: 1 } }
        concludes: { outcome: applied, record: "${batch.0}" }
      - P.two: COMMIT
        expect: { tag: COMMIT }
        concludes: { outcome: applied, record: "${batch.1}" }
      - P: { commit-offset: 2 }
    end:
      tables: { views.progress: [[0, 5]], views.totals: [[e5], [e5]] }
      offsets: { views: { orders: { 0: 2 } } }
      violates: [one-row-per-event]
  first-inside:
    title: { en: the guard is taken first inside the transaction, ru: версия занимается первым запросом транзакции }
    steps:
      - producer: { produce: e5 }
      - P: fetch
        as: batch
        expect: { records: [e5, e5] }
      - P.one: BEGIN
      - P.one: |
          INSERT INTO progress VALUES (0, 5)
          ON CONFLICT (part) DO UPDATE SET last_seen = 5 WHERE progress.last_seen < 5
        expect: { count: 1 }
      - P.two: BEGIN
      - P.two: |
          INSERT INTO progress VALUES (0, 5)
          ON CONFLICT (part) DO UPDATE SET last_seen = 5 WHERE progress.last_seen < 5
        expect: { blocked: P.one, count: 0 }
      - P.one: INSERT INTO totals VALUES ('e5')
      - P.one: COMMIT
        expect: { resumed: { P.two: 0 } }
        concludes: { outcome: applied, record: "${batch.0}" }
      - P.two: ROLLBACK
        concludes: { outcome: already-applied, record: "${batch.1}" }
      - P: { commit-offset: 2 }
    end:
      tables: { views.progress: [[0, 5]], views.totals: [[e5]] }
      offsets: { views: { orders: { 0: 2 } } }
      violates: []
  two-workers:
    title: { en: "the same guard, and the later event first", ru: "та же защита, но позднее событие раньше" }
    steps:
      - producer: { produce: e6 }
      - P: fetch
        as: batch
        expect: { records: [e5, e6] }
      - P.two: BEGIN
      - P.two: |
          INSERT INTO progress VALUES (0, 6)
          ON CONFLICT (part) DO UPDATE SET last_seen = 6 WHERE progress.last_seen < 6
        expect: { count: 1 }
      - P.two: INSERT INTO totals VALUES ('e6')
      - P.one: BEGIN
      - P.one: |
          INSERT INTO progress VALUES (0, 5)
          ON CONFLICT (part) DO UPDATE SET last_seen = 5 WHERE progress.last_seen < 5
        expect: { blocked: P.two, count: 0 }
        say:
          en: The guard says that 5 has been seen. It has only been overtaken.
          ru: Защита говорит, что 5 уже было. А его лишь обогнали.
      - P.two: COMMIT
        expect: { resumed: { P.one: 0 } }
        concludes: { outcome: applied, record: "${batch.1}" }
      - P.one: ROLLBACK
        concludes: { outcome: already-applied, record: "${batch.0}" }
      - P: { commit-offset: 2 }
    end:
      tables: { views.progress: [[0, 6]], views.totals: [[e6]] }
      offsets: { views: { orders: { 0: 2 } } }
      violates: [no-lost-event]
