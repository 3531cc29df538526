id: lesson-dual-write-four-outcomes
title:
  en: Two writes, four outcomes
  ru: Две записи, четыре исхода
teaches:
  en: A service that writes to its database and to the broker can end with both, with a lost event, with a phantom event, or with neither, and which of them it is hangs on the moment of the failure. Billing charges for the phantom like for any other order.
  ru: Сервис, который пишет и в базу, и в брокер, может закончить любым из четырёх исходов — записано и то и другое, событие потеряно, событие-фантом, не записано ничего, — и решает момент сбоя. За фантомный заказ биллинг списывает деньги так же, как за любой другой.

databases:
  orders: { schema: orders }
  billing: { schema: billing }
topics:
  orders: { partitions: 1 }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
processes:
  db-first: { program: order-service, write: dual-db-first, database: orders, topic: orders }
  broker-first: { program: order-service, write: dual-broker-first, database: orders, topic: orders }
  billing: { program: billing, variant: charge-once, group: billing, database: billing }
steps:
  - say:
      en: A customer places order-7. The service has two writes to make, and no transaction spans both.
      ru: Клиент оформляет order-7. Сервису нужны две записи, а общей транзакции у них нет.

branches:
  both:
    title: { en: both, ru: "есть и заказ, и событие" }
    invariants: [no-lost-event, no-phantom-event, effect-once]
    steps:
      - run: { process: db-first, request: { order_id: order-7, customer_id: anna } }
        expect:
          tables: { orders.orders: [[order-7, anna, pending]] }
          log: { orders: { 0: [order-7] } }
        say:
          en: Nothing fails. The order is stored, and its event is in the log.
          ru: Сбоев нет. Заказ сохранён, событие в логе.
      - run: billing
        ask: { en: What does billing do?, ru: Что сделает биллинг? }
        expect: { outcome: applied, ledger: [[charge, order-7]] }
        say: { en: It charges for order-7., ru: Списывает деньги за order-7. }
    end:
      tables:
        orders.orders: [[order-7, anna, pending]]
        orders.outbox: []
        billing.processed_events: [[order-7, "2026-10-03 09:00:00+00"]]
      log: { orders: { 0: [order-7] } }
      offsets: { billing: { orders: { 0: 1 } } }
      ledger: [[charge, order-7]]
      violates: []
  lost:
    title: { en: a lost event, ru: событие потеряно }
    invariants: [no-lost-event]
    steps:
      - run: { process: db-first, request: { order_id: order-7, customer_id: anna } }
        fault: { produce: crash-before }
        expect:
          tables: { orders.orders: [[order-7, anna, pending]] }
          log: { orders: { 0: [] } }
        say:
          en: The order is committed, and the service dies before it sends the event.
          ru: Заказ закоммичен, и сервис падает раньше, чем отправит событие.
      - restart: db-first
      - run: billing
        ask:
          en: The service is up again. What makes it send the event now?
          ru: Сервис снова работает. Что теперь заставит его отправить событие?
        expect: { ledger: [] }
        say:
          en: Nothing does. That there was something to send it knew in memory alone, and nobody is charged.
          ru: Ничто. О том, что нужно что-то отправить, знала только память процесса. Деньги не списаны.
    end:
      tables:
        orders.orders: [[order-7, anna, pending]]
        orders.outbox: []
        billing.processed_events: []
      log: { orders: { 0: [] } }
      offsets: { billing: { orders: { 0: 0 } } }
      ledger: []
      violates: [no-lost-event]
  phantom:
    title: { en: a phantom event, ru: событие-фантом }
    invariants: [no-phantom-event, effect-once]
    steps:
      - run: { process: broker-first, request: { order_id: order-7, customer_id: anna } }
        fault: { commit: crash-before }
        expect:
          tables: { orders.orders: [] }
          log: { orders: { 0: [order-7] } }
        say:
          en: The event is acknowledged. The service dies before the order is committed, and the database rolls it back.
          ru: Событие подтверждено брокером. Сервис падает до commit заказа, и база откатывает транзакцию.
      - restart: broker-first
      - run: billing
        ask:
          en: The log tells of an order that does not exist. Can billing see that?
          ru: В логе событие о заказе, которого нет. Может ли биллинг это увидеть?
        expect: { outcome: applied, ledger: [[charge, order-7]] }
        say:
          en: No. It knows the event alone, and charges the customer for nothing.
          ru: Нет. Он знает только событие и списывает с клиента деньги за несуществующий заказ.
    end:
      tables:
        orders.orders: []
        orders.outbox: []
        billing.processed_events: [[order-7, "2026-10-03 09:00:00+00"]]
      log: { orders: { 0: [order-7] } }
      offsets: { billing: { orders: { 0: 1 } } }
      ledger: [[charge, order-7]]
      violates: [no-phantom-event]
  neither:
    title: { en: neither, ru: "нет ни заказа, ни события" }
    steps:
      - run: { process: db-first, request: { order_id: order-7, customer_id: anna } }
        fault: { commit: crash-before }
        ask:
          en: This time the service dies a moment earlier than in the second branch. Is that better or worse?
          ru: На этот раз сервис падает чуть раньше, чем во второй ветке. Это лучше или хуже?
        expect:
          tables: { orders.orders: [] }
          log: { orders: { 0: [] } }
        say:
          en: "Better: nothing has happened, here and there alike. Both stores agree, by luck."
          ru: "Лучше: ничего не произошло ни там, ни там. Оба хранилища согласны — по случайности."
      - restart: db-first
      - run: billing
        expect: { ledger: [] }
    end:
      tables:
        orders.orders: []
        orders.outbox: []
        billing.processed_events: []
      log: { orders: { 0: [] } }
      offsets: { billing: { orders: { 0: 0 } } }
      ledger: []
      violates: []
