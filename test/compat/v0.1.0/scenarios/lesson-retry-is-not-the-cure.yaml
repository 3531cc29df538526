id: lesson-retry-is-not-the-cure
title:
  en: A retry is not the cure
  ru: Повторы не лечат
teaches:
  en: Retries turn an event that may be lost into one that may be sent twice, and a phantom stays a phantom, however often somebody tries again. The trouble with two writes lies in there being two of them, not in giving up too early.
  ru: Повторы превращают «событие может потеряться» в «событие может уйти дважды», а фантом остаётся фантомом, сколько ни повторяй. Беда двойной записи в том, что записей две, а не в том, что кто-то рано сдаётся.

databases:
  orders: { schema: orders }
  billing: { schema: billing }
topics:
  orders: { partitions: 1 }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
processes:
  billing: { program: billing, variant: charge-every-time, group: billing, database: billing }
  db-first: { program: order-service, write: dual-db-first, database: orders, topic: orders }
  broker-first: { program: order-service, write: dual-broker-first, database: orders, topic: orders }
invariants:
  - no-phantom-event
  - effect-once

steps:
  - say:
      en: Whoever gets no answer asks again for the same order. The service takes that well, an order that is there is not stored twice.
      ru: Кто не получил ответа, просит о том же заказе ещё раз. Сервис к этому готов — уже сохранённый заказ второй раз не записывается.

branches:
  healed:
    title: { en: the retry mends a lost event, ru: повтор возвращает потерянное событие }
    invariants: [no-lost-event]
    steps:
      - run: { process: db-first, request: { order_id: order-7, customer_id: anna } }
        fault: { produce: crash-before }
        expect: { tables: { orders.orders: [[order-7, anna, pending]] }, log: { orders: { 0: [] } } }
      - restart: db-first
      - run: { process: db-first, request: { order_id: order-7, customer_id: anna } }
        ask:
          en: The client asks again. What is in the log afterwards?
          ru: Клиент повторяет запрос. Что после этого будет в логе?
        expect: { tables: { orders.orders: [[order-7, anna, pending]] }, log: { orders: { 0: [order-7] } } }
        say:
          en: The event, once. So far the retry is all that was needed, provided that the client does ask again.
          ru: Событие, один раз. Пока повтора хватило — при условии, что клиент действительно повторит.
      - run: billing
        expect: { outcome: applied, ledger: [[charge, order-7]] }
    end:
      tables:
        orders.orders: [[order-7, anna, pending]]
        orders.outbox: []
        billing.processed_events: []
      log: { orders: { 0: [order-7] } }
      offsets: { billing: { orders: { 0: 1 } } }
      ledger: [[charge, order-7]]
      violates: { charge-every-time: [], charge-once: [] }
  twice:
    title: { en: the same retry publishes twice, ru: тот же повтор публикует дважды }
    invariants: [no-lost-event]
    steps:
      - run: { process: db-first, request: { order_id: order-7, customer_id: anna } }
        fault: { produce: crash-after }
        expect: { tables: { orders.orders: [[order-7, anna, pending]] }, log: { orders: { 0: [order-7] } } }
        say:
          en: This time the record has arrived, and the service dies before it sees the ack. The client sees the same as before.
          ru: На этот раз запись дошла, а сервис падает, не увидев ack. Клиент видит то же, что и в прошлый раз.
      - restart: db-first
      - run: { process: db-first, request: { order_id: order-7, customer_id: anna } }
        ask:
          en: The client asks again, as it did in the other branch. And now?
          ru: Клиент повторяет запрос, как и в первой ветке. Что теперь?
        expect: { log: { orders: { 0: [order-7, order-7] } } }
        say:
          en: Lost has become twice.
          ru: Вместо «потеряно» получилось «дважды».
      - run: { process: billing, until: idle }
        expect: { ledger: [[charge, order-7], [charge, order-7]] }
        say:
          en: A billing that remembers nothing charges twice.
          ru: Биллинг, который ничего не помнит, списывает дважды.
    end:
      tables:
        orders.orders: [[order-7, anna, pending]]
        orders.outbox: []
        billing.processed_events: []
      log: { orders: { 0: [order-7, order-7] } }
      offsets: { billing: { orders: { 0: 2 } } }
      ledger: [[charge, order-7], [charge, order-7]]
      violates: { charge-every-time: [effect-once], charge-once: [] }
  phantom:
    title: { en: a phantom stays a phantom, ru: фантом остаётся фантомом }
    steps:
      - run: { process: broker-first, request: { order_id: order-7, customer_id: anna } }
        fault: { saveOrder: { error: "53100" } }
        expect: { tables: { orders.orders: [] }, log: { orders: { 0: [order-7] } } }
        say:
          en: The event is out. The database is full, takes no order, and the client gets an error.
          ru: Событие отправлено. В базе кончилось место, заказ не записан, клиент получает ошибку.
      - run: { process: broker-first, request: { order_id: order-7, customer_id: anna } }
        fault: { saveOrder: { error: "53100" } }
        ask:
          en: The client asks again, and the database is still full. What has the retry brought?
          ru: Клиент повторяет запрос, места в базе всё ещё нет. Что дал повтор?
        expect: { tables: { orders.orders: [] }, log: { orders: { 0: [order-7, order-7] } } }
        say:
          en: A second phantom. Nothing that the service does later takes back what is in the log.
          ru: Второго фантома. Что бы сервис ни делал потом, из лога записанное не убрать.
      - run: { process: billing, until: idle }
        expect: { ledger: [[charge, order-7], [charge, order-7]] }
        say:
          en: The customer gave up and went elsewhere. Billing has charged two times for an order that does not exist.
          ru: Клиент махнул рукой и ушёл. Биллинг дважды списал деньги за заказ, которого нет.
    end:
      tables:
        orders.orders: []
        orders.outbox: []
        billing.processed_events: []
      log: { orders: { 0: [order-7, order-7] } }
      offsets: { billing: { orders: { 0: 2 } } }
      ledger: [[charge, order-7], [charge, order-7]]
      violates: { charge-every-time: [no-phantom-event, effect-once], charge-once: [no-phantom-event] }
