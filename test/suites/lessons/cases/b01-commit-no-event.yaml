id: b01-commit-no-event
title:
  en: Committed, and no event
  ru: Закоммичено, а события нет
teaches:
  en: A service that commits and then produces has two chances to stop in between. The fact is there, and nobody will ever hear of it. An outbox row in the same transaction closes the gap.
  ru: Сервис, который коммитит и затем вызывает produce, может остановиться между ними. Факт есть, но о нём никто не узнает. Строка outbox в той же транзакции закрывает разрыв.

databases:
  orders:
    schema: |
      CREATE TABLE biz (event_id text NOT NULL, status text NOT NULL);
      CREATE TABLE outbox (
        id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        event_id text NOT NULL UNIQUE,
        published_at timestamptz
      );
    roles: { source: [biz, { table: outbox, pending: published_at }] }
topics:
  orders: { partitions: 1 }
events:
  e1: { topic: orders, key: order-7, value: { event_id: e1, status: paid } }
actors:
  W1: { database: orders }
  R1: { database: orders }
invariants:
  - no-lost-event

branches:
  crash:
    title: { en: the service crashes after the commit, ru: сервис падает после коммита }
    steps:
      - W1: INSERT INTO biz (event_id, status) VALUES ('e1', 'paid')
      - W1: { produce: e1 }
        fault: crash-before
        say:
          en: The order is paid. The process dies before it sends the event, and nobody remembers that there was one to send.
          ru: Заказ оплачен. Процесс падает до отправки события, и никто не помнит, что его надо было отправить.
      - restart: W1
    end:
      tables:
        orders.biz: [[e1, paid]]
        orders.outbox: []
      log: { orders: { 0: [] } }
      violates: [no-lost-event]
  produce-fails:
    title: { en: produce fails after the commit, ru: produce не удался после коммита }
    steps:
      - broker: down
      - W1: INSERT INTO biz (event_id, status) VALUES ('e1', 'paid')
      - W1: { produce: e1 }
        expect: { error: REQUEST_TIMED_OUT }
        say:
          en: The commit cannot be taken back, and the user already has the answer.
          ru: Коммит уже не отменить, и пользователь уже получил ответ.
      - advance: 2m
      - broker: up
    end:
      tables:
        orders.biz: [[e1, paid]]
        orders.outbox: []
      log: { orders: { 0: [] } }
      violates: [no-lost-event]
  outbox:
    title: { en: the event is a row of the same transaction, ru: событие — строка той же транзакции }
    steps:
      - W1: BEGIN
      - W1: INSERT INTO biz (event_id, status) VALUES ('e1', 'paid')
      - W1: INSERT INTO outbox (event_id) VALUES ('e1')
      - W1: COMMIT
      - crash: W1
        say:
          en: The same crash. This time the intention to publish has been committed with the fact.
          ru: То же падение. Теперь намерение опубликовать закоммичено вместе с фактом.
      - R1: SELECT event_id FROM outbox WHERE published_at IS NULL ORDER BY id
        expect: { rows: [[e1]] }
      - R1: { produce: e1 }
      - R1: UPDATE outbox SET published_at = now() WHERE event_id = 'e1'
        expect: { count: 1 }
    end:
      tables:
        orders.biz: [[e1, paid]]
        orders.outbox: [{ event_id: e1, published_at: "2026-10-03 09:00:00+00" }]
      log: { orders: { 0: [e1] } }
      violates: []
