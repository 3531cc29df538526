id: case-a23-snapshot-in-mid-stream
title:
  en: The connector takes its snapshot again
  ru: Коннектор снова делает snapshot
teaches:
  en: A connector that does not find its offsets starts from a snapshot, into the same topic. Every kept row is sent again, with a new offset and the same event_id.
  ru: Коннектор, не нашедший своих offset, начинает со snapshot в тот же топик. Каждая сохранённая строка отправляется снова, с новым offset и тем же event_id.

databases:
  orders:
    schema: ./outbox.sql
    roles: { source: outbox } # the rows are kept; the connector marks none
  connect:
    schema: CREATE TABLE connector_offsets (connector text PRIMARY KEY, last_id bigint NOT NULL)
  report:
    schema: CREATE TABLE biz (event_id text NOT NULL, amount integer NOT NULL)
    roles: { effect: biz }
topics:
  orders: { partitions: 1 }
groups:
  report: { topic: orders, reset: earliest, committed: { 0: 0 } }
actors:
  W1: { database: orders }
  R1: { sessions: { source: orders, offsets: connect } }
  Op: { database: connect }
  C1: { database: report, group: report }
invariants:
  - no-lost-event
  - no-phantom-event
  - one-row-per-event
  - drained

steps:
  - W1: INSERT INTO outbox (event_id, key) VALUES ('e1', 'A'), ('e2', 'B')
  - R1.source: SELECT id, event_id, key FROM outbox WHERE id > 0 ORDER BY id
    as: batch
    expect: { rows: [[1, e1, A], [2, e2, B]] }
  - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
    each: batch
  - R1.offsets: INSERT INTO connector_offsets (connector, last_id) VALUES ('orders', ${batch.last.id})
  - Op: DELETE FROM connector_offsets
    say:
      en: The offsets of the connector are gone, by a clean-up or a new connector name.
      ru: "Сохранённых offset коннектора больше нет: очистка или новое имя коннектора."
  - restart: R1
  - R1.offsets: SELECT last_id FROM connector_offsets WHERE connector = 'orders'
    expect: { rows: [] }
  - R1.source: SELECT id, event_id, key FROM outbox ORDER BY id
    as: snapshot
    expect: { rows: [[1, e1, A], [2, e2, B]] }
    say:
      en: Without offsets the connector reads the whole table, as on its first day.
      ru: Без offset коннектор читает таблицу целиком, как в первый день.
  - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
    each: snapshot
    expect: { log: { orders: { 0: [e1, e2, e1, e2] } } }
  - R1.offsets: INSERT INTO connector_offsets (connector, last_id) VALUES ('orders', ${snapshot.last.id})
  - C1: fetch
    as: records
    expect: { records: [e1, e2, e1, e2] }

branches:
  adds:
    title: { en: the consumer adds, ru: консюмер прибавляет }
    steps:
      - C1: INSERT INTO biz (event_id, amount) VALUES (${each.event}, 100)
        each: records
        concludes: applied
        say:
          en: What comes a second time is added a second time. The total doubles.
          ru: Что пришло второй раз, прибавляется второй раз. Итог удваивается.
      - C1: { commit-offset: 4 }
      - C1: SELECT sum(amount) AS total FROM biz
        expect: { rows: [[400]] }
    end:
      tables:
        orders.outbox: [{ event_id: e1 }, { event_id: e2 }]
        connect.connector_offsets: [[orders, 2]]
        report.biz: [[e1, 100], [e1, 100], [e2, 100], [e2, 100]]
      log: { orders: { 0: [e1, e2, e1, e2] } }
      offsets: { report: { orders: { 0: 4 } } }
      violates: [one-row-per-event]
  keyed:
    title: { en: the consumer writes by key, ru: консюмер пишет по ключу }
    steps:
      - C1: |
          MERGE INTO biz USING (VALUES (${each.event}, 100)) AS event (id, amount) ON biz.event_id = event.id
          WHEN MATCHED THEN UPDATE SET amount = event.amount
          WHEN NOT MATCHED THEN INSERT (event_id, amount) VALUES (event.id, event.amount)
        each: records
        concludes: applied
        say:
          en: What comes a second time takes the place of the first.
          ru: Что пришло второй раз, занимает место первого.
      - C1: { commit-offset: 4 }
      - C1: SELECT sum(amount) AS total FROM biz
        expect: { rows: [[200]] }
    end:
      tables:
        orders.outbox: [{ event_id: e1 }, { event_id: e2 }]
        connect.connector_offsets: [[orders, 2]]
        report.biz: [[e1, 100], [e2, 100]]
      log: { orders: { 0: [e1, e2, e1, e2] } }
      offsets: { report: { orders: { 0: 4 } } }
      violates: []
