id: case-b02-event-rollback
title:
  en: Published, and rolled back
  ru: Опубликовано и откачено
teaches:
  en: Two systems have no common commit, so the order only chooses which half is lost. For a consumer the database goes first, because a redelivery can repair what a committed offset cannot.
  ru: "У двух систем нет общего коммита: порядок лишь выбирает, какая половина пропадёт. Консюмер сначала коммитит базу, потому что повторная доставка исправит то, чего уже не исправит сохранённый offset."

databases:
  orders:
    schema: CREATE TABLE biz (event_id text NOT NULL, status text NOT NULL)
    roles: { source: biz }
  billing:
    schema: ./consumer.sql
    roles: { marker: inbox, effect: { table: biz, group: billing } }
topics:
  orders: { partitions: 1 }
events:
  e1: { topic: orders, key: order-7, value: { event_id: e1, status: paid } }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
actors:
  W1: { database: orders }
  C1: { database: billing, group: billing }
invariants:
  - no-lost-event

branches:
  event-first:
    title: { en: the event goes out before the commit, ru: событие уходит раньше коммита }
    invariants: [no-phantom-event]
    steps:
      - W1: BEGIN
      - W1: INSERT INTO biz (event_id, status) VALUES ('e1', 'paid')
      - W1: { produce: e1 }
        expect: { client: ok }
        say:
          en: The broker has acked. From here on the event exists.
          ru: Брокер прислал ack. С этого момента событие существует.
      - W1: UPDATE biz SET status = 'shipped' WHERE event_id = 'e1'
        fault: { error: 40P01 }
        say:
          en: A deadlock chooses this transaction as its victim.
          ru: Взаимная блокировка выбирает эту транзакцию жертвой.
      - W1: COMMIT
        expect: { tag: ROLLBACK }
        say:
          en: The COMMIT of an aborted transaction answers ROLLBACK, and that is no error. Who reads only errors takes the order for paid.
          ru: COMMIT прерванной транзакции отвечает ROLLBACK, и это не ошибка. Кто смотрит только на ошибки, сочтёт заказ оплаченным.
    end:
      tables:
        orders.biz: []
        billing.inbox: []
        billing.biz: []
      log: { orders: { 0: [e1] } }
      offsets: { billing: { orders: { 0: 0 } } }
      violates: [no-phantom-event]
  commit-first:
    title: { en: the other order is B1, ru: обратный порядок — случай B1 }
    steps:
      - W1: BEGIN
      - W1: INSERT INTO biz (event_id, status) VALUES ('e1', 'paid')
      - W1: COMMIT
      - W1: { produce: e1 }
        fault: crash-before
    end:
      tables:
        orders.biz: [[e1, paid]]
        billing.inbox: []
        billing.biz: []
      log: { orders: { 0: [] } }
      offsets: { billing: { orders: { 0: 0 } } }
      violates: [no-lost-event]
  consumer-offset-first:
    title: { en: a consumer commits the offset first, ru: консюмер сначала коммитит offset }
    invariants: [no-phantom-event, drained]
    steps:
      - W1: INSERT INTO biz (event_id, status) VALUES ('e1', 'paid')
      - W1: { produce: e1 }
      - C1: fetch
        as: record
        expect: { records: [e1] }
      - C1: BEGIN
      - C1: INSERT INTO inbox (consumer, event_id) VALUES ('billing', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 1 }
      - C1: INSERT INTO biz (event_id) VALUES (${record.event})
      - C1: { commit-offset: 1 }
      - C1: COMMIT
        fault: { error: 40001 }
        say:
          en: The work is rolled back, and the group has already moved past the record.
          ru: Работа откачена, а сохранённый offset уже стоит за этой записью.
      - restart: C1
      - C1: fetch
        expect: { records: [] }
    end:
      tables:
        orders.biz: [[e1, paid]]
        billing.inbox: []
        billing.biz: []
      log: { orders: { 0: [e1] } }
      offsets: { billing: { orders: { 0: 1 } } }
      violates: [no-lost-event]
  consumer-database-first:
    title: { en: a consumer commits the database first, ru: консюмер сначала коммитит базу }
    invariants: [no-phantom-event, one-row-per-event, drained]
    steps:
      - W1: INSERT INTO biz (event_id, status) VALUES ('e1', 'paid')
      - W1: { produce: e1 }
      - C1: fetch
        as: record
        expect: { records: [e1] }
      - C1: BEGIN
      - C1: INSERT INTO inbox (consumer, event_id) VALUES ('billing', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 1 }
      - C1: INSERT INTO biz (event_id) VALUES (${record.event})
      - C1: COMMIT
        concludes: applied
      - C1: { commit-offset: 1 }
        fault: crash-before
      - restart: C1
      - C1: fetch
        as: record
        expect: { records: [e1] }
      - C1: BEGIN
      - C1: INSERT INTO inbox (consumer, event_id) VALUES ('billing', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 0 }
        say:
          en: The crash costs a redelivery, and the inbox makes it harmless.
          ru: Падение стоит одной повторной доставки, и inbox делает её безвредной.
      - C1: ROLLBACK
        concludes: already-applied
      - C1: { commit-offset: 1 }
    end:
      tables:
        orders.biz: [[e1, paid]]
        billing.inbox: [[billing, e1]]
        billing.biz: [[e1]]
      log: { orders: { 0: [e1] } }
      offsets: { billing: { orders: { 0: 1 } } }
      violates: []
