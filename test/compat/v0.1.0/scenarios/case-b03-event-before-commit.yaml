id: case-b03-event-before-commit
title:
  en: The event is out before the commit
  ru: Событие ушло раньше commit
teaches:
  en: Who publishes inside the transaction tells of a row that nobody else can see yet. The consumer looks, finds nothing, and drops the event. No component has failed.
  ru: Кто публикует внутри транзакции, сообщает о строке, которую ещё никто не видит. Консюмер ищет, ничего не находит и отбрасывает событие. При этом ни один компонент не сломался.

databases:
  shop:
    schema: |
      CREATE TABLE orders (event_id text PRIMARY KEY, id int NOT NULL);
      CREATE TABLE biz (event_id text NOT NULL);
    roles: { source: orders, effect: biz }
topics:
  orders: { partitions: 1 }
  orders.dlq: { partitions: 1 }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
actors:
  W1: { database: shop }
  C1: { database: shop, group: billing }
invariants:
  - no-lost-event

branches:
  dropped:
    title: { en: the consumer drops what it cannot find, ru: "консюмер отбрасывает то, чего не нашёл" }
    steps:
      - W1: BEGIN
      - W1: INSERT INTO orders VALUES ('e7', 7)
      - W1: { produce: { topic: orders, key: order-7, value: { event_id: e7 } } }
      - C1: fetch
        as: record
        expect: { records: [e7] }
      - C1: INSERT INTO biz SELECT event_id FROM orders WHERE event_id = ${record.event}
        expect: { count: 0, blocked: false }
        say:
          en: A read does not wait for W1. There is no such order.
          ru: Чтение не ждёт W1. Такого заказа нет.
      - C1: { commit-offset: 1 }
      - W1: COMMIT
        expect: { tag: COMMIT, tables: { shop.orders: [[e7, 7]] } }
    end:
      tables: { shop.orders: [[e7, 7]], shop.biz: [] }
      log: { orders: { 0: [e7] }, orders.dlq: { 0: [] } }
      offsets: { billing: { orders: { 0: 1 } } }
      violates: [no-lost-event]
  dead-letter:
    title: { en: the consumer sends it to a dead-letter topic, ru: консюмер отправляет его в dead-letter topic }
    steps:
      - W1: BEGIN
      - W1: INSERT INTO orders VALUES ('e7', 7)
      - W1: { produce: { topic: orders, key: order-7, value: { event_id: e7 } } }
      - C1: fetch
        as: record
        expect: { records: [e7] }
      - C1: SELECT count(*) FROM orders WHERE event_id = ${record.event}
        expect: { rows: [[0]] }
      - C1: { produce: { topic: orders.dlq, key: order-7, value: { event_id: e7, why: no such order } } }
      - C1: { commit-offset: 1 }
      - W1: COMMIT
    end:
      tables: { shop.orders: [[e7, 7]], shop.biz: [] }
      log: { orders: { 0: [e7] }, orders.dlq: { 0: [e7] } }
      offsets: { billing: { orders: { 0: 1 } } }
      violates: [no-lost-event]
  after-commit:
    title: { en: the event goes out after the commit, ru: событие уходит после commit }
    invariants: [one-row-per-event]
    steps:
      - W1: BEGIN
      - W1: INSERT INTO orders VALUES ('e7', 7)
      - W1: COMMIT
      - W1: { produce: { topic: orders, key: order-7, value: { event_id: e7 } } }
      - C1: fetch
        as: record
        expect: { records: [e7] }
      - C1: INSERT INTO biz SELECT event_id FROM orders WHERE event_id = ${record.event}
        expect: { count: 1 }
        concludes: applied
      - C1: { commit-offset: 1 }
    end:
      tables: { shop.orders: [[e7, 7]], shop.biz: [[e7]] }
      log: { orders: { 0: [e7] }, orders.dlq: { 0: [] } }
      offsets: { billing: { orders: { 0: 1 } } }
      violates: []
