# REPEATABLE READ, the other half of the case, is in test/suites/lessons/server-cases/a03-one-snapshot.yaml.
id: a03-two-statements-two-snapshots
title:
  en: Two statements, two snapshots
  ru: Два запроса — два снимка
teaches:
  en: Under READ COMMITTED each statement sees a snapshot of its own. A check for holes in one statement says nothing about the maximum that the next one reads.
  ru: На READ COMMITTED у каждого запроса свой снимок. Проверка на дыры в одном запросе ничего не говорит о максимуме, который прочтёт следующий.

databases:
  orders:
    schema: ./outbox.sql
    roles: { source: outbox }
topics:
  orders: { partitions: 1 }
actors:
  W1: { database: orders }
  W2: { database: orders }
  R1: { database: orders, memory: { cursor: 1 } }
invariants:
  - no-lost-event

steps:
  - W1: INSERT INTO outbox (event_id, key) VALUES ('e1', 'A') RETURNING id
    expect: { rows: [[1]] }
  - R1: { produce: { topic: orders, key: A, value: { event_id: e1 } } }
    say:
      en: e1 is done. The cursor stands at 1.
      ru: С e1 всё закончено. Курсор стоит на 1.
  - W1: BEGIN
  - W1: INSERT INTO outbox (event_id, key) VALUES ('e2', 'B') RETURNING id
    expect: { rows: [[2]] }

branches:
  two-statements:
    title: { en: "the holes first, then the maximum", ru: "сначала дыры, потом максимум" }
    steps:
      - R1: BEGIN
      - R1: |
          SELECT id FROM generate_series(${cursor}::bigint, (SELECT max(id) FROM outbox)) AS id
          WHERE NOT EXISTS (SELECT FROM outbox WHERE outbox.id = id.id)
        expect: { rows: [] }
        say:
          en: No hole up to the visible maximum, which is 1.
          ru: До видимого максимума, то есть до 1, дыр нет.
      - W2: INSERT INTO outbox (event_id, key) VALUES ('e3', 'C') RETURNING id
        expect: { rows: [[3]] }
      - R1: SELECT id, event_id, key FROM outbox WHERE id > ${cursor} AND id <= (SELECT max(id) FROM outbox) ORDER BY id
        as: batch
        expect: { rows: [[3, e3, C]] }
        say:
          en: The same transaction, a newer snapshot. The maximum is 3 now, and nobody looks for holes again.
          ru: Та же транзакция, но снимок новее. Максимум теперь 3, а дыры никто не ищет заново.
      - R1: COMMIT
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
      - R1: SELECT ${batch.last.id}::bigint
        as: cursor
        expect: { rows: [[3]] }
      - W1: COMMIT
        expect: { tag: COMMIT }
      - R1: SELECT id, event_id, key FROM outbox WHERE id > ${cursor} AND id <= (SELECT max(id) FROM outbox) ORDER BY id
        expect: { rows: [] }
    end:
      tables: { orders.outbox: [{ event_id: e1 }, { event_id: e2 }, { event_id: e3 }] }
      log: { orders: { 0: [e1, e3] } }
      violates: [no-lost-event]
  one-statement:
    title: { en: both in one statement, ru: то и другое одним запросом }
    steps:
      - R1: |
          SELECT id, event_id, key FROM outbox
          WHERE id > ${cursor} AND id - ${cursor}::bigint =
            (SELECT count(*) FROM outbox AS before WHERE before.id > ${cursor} AND before.id <= outbox.id)
          ORDER BY id
        expect: { rows: [] }
      - W2: INSERT INTO outbox (event_id, key) VALUES ('e3', 'C') RETURNING id
        expect: { rows: [[3]] }
      - R1: |
          SELECT id, event_id, key FROM outbox
          WHERE id > ${cursor} AND id - ${cursor}::bigint =
            (SELECT count(*) FROM outbox AS before WHERE before.id > ${cursor} AND before.id <= outbox.id)
          ORDER BY id
        expect: { rows: [] }
        say:
          en: One snapshot has both, row 3 and the hole before it. The relay waits.
          ru: В одном снимке есть и строка 3, и дыра перед ней. Relay ждёт.
      - W1: COMMIT
        expect: { tag: COMMIT }
      - R1: |
          SELECT id, event_id, key FROM outbox
          WHERE id > ${cursor} AND id - ${cursor}::bigint =
            (SELECT count(*) FROM outbox AS before WHERE before.id > ${cursor} AND before.id <= outbox.id)
          ORDER BY id
        as: batch
        expect: { rows: [[2, e2, B], [3, e3, C]] }
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
    end:
      tables: { orders.outbox: [{ event_id: e1 }, { event_id: e2 }, { event_id: e3 }] }
      log: { orders: { 0: [e1, e2, e3] } }
      violates: []
