id: lesson-transactional-outbox
title:
  en: "The transactional outbox: one write"
  ru: "Transactional outbox: одна запись"
teaches:
  en: The order and its event are rows of one transaction, so that a crash leaves both or neither, wherever it strikes. The relay then publishes what is there, at least once; the log may hold an event twice, and billing knows it again by its event_id.
  ru: Заказ и его событие — строки одной транзакции, поэтому падение в любом месте оставляет либо обе, либо ни одной. Relay затем публикует то, что есть, хотя бы один раз; событие может оказаться в логе дважды, и биллинг узнаёт его по event_id.

databases:
  orders: { schema: orders }
  billing: { schema: billing }
topics:
  orders: { partitions: 1 }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
processes:
  order-service: { program: order-service, write: outbox, database: orders, topic: orders }
  relay: { program: relay, database: orders, topic: orders }
  billing: { program: billing, variant: charge-once, group: billing, database: billing }
invariants:
  - drained

steps:
  - say:
      en: The same request as in the dual write, and the same crashes, one at each operation. What differs is where the event is written.
      ru: Тот же запрос, что и при двойной записи, и те же падения — по одному на каждую операцию. Другое только место, куда пишется событие.

branches:
  before-begin:
    title: { en: "a crash before BEGIN", ru: "падение до BEGIN" }
    steps:
      - run: { process: order-service, request: { order_id: order-7, customer_id: anna } }
        fault: { begin: crash-before }
        ask:
          en: The service dies before BEGIN. What is in the two tables?
          ru: Сервис падает до BEGIN. Что окажется в двух таблицах?
        expect: { tables: { orders.orders: [], orders.outbox: [] } }
        say:
          en: "Nothing has been sent to the database."
          ru: "В базу ещё ничего не отправлено."
      - restart: order-service
      - run: { process: order-service, request: { order_id: order-7, customer_id: anna } }
        say:
          en: The client asks again.
          ru: Клиент повторяет запрос.
      - run: relay
        expect: { log: { orders: { 0: [c4ca4238-a0b9-4382-8dcc-509a6f75849b] } } }
      - run: billing
        expect: { outcome: applied }
    invariants: [no-lost-event, no-phantom-event, effect-once]
    end:
      tables:
        orders.orders: [[order-7, anna, pending]]
        orders.outbox:
          - {
              seq: 1,
              id: c4ca4238-a0b9-4382-8dcc-509a6f75849b,
              aggregate_type: order,
              aggregate_id: order-7,
              event_type: OrderPlaced,
              published_at: "2026-10-03 09:00:00+00",
            }
        billing.processed_events: [[c4ca4238-a0b9-4382-8dcc-509a6f75849b, "2026-10-03 09:00:00+00"]]
      log: { orders: { 0: [c4ca4238-a0b9-4382-8dcc-509a6f75849b] } }
      offsets: { billing: { orders: { 0: 1 } } }
      ledger: [[charge, c4ca4238-a0b9-4382-8dcc-509a6f75849b]]
      violates: []
  before-order:
    title: { en: "a crash before the order is written", ru: "падение до записи заказа" }
    steps:
      - run: { process: order-service, request: { order_id: order-7, customer_id: anna } }
        fault: { saveOrder: crash-before }
        ask:
          en: The service dies before the order is written. What is in the two tables?
          ru: Сервис падает до записи заказа. Что окажется в двух таблицах?
        expect: { tables: { orders.orders: [], orders.outbox: [] } }
        say:
          en: "A transaction is open, and nothing is in it."
          ru: "Транзакция открыта, в ней пусто."
      - restart: order-service
      - run: { process: order-service, request: { order_id: order-7, customer_id: anna } }
        say:
          en: The client asks again.
          ru: Клиент повторяет запрос.
      - run: relay
        expect: { log: { orders: { 0: [c4ca4238-a0b9-4382-8dcc-509a6f75849b] } } }
      - run: billing
        expect: { outcome: applied }
    invariants: [no-lost-event, no-phantom-event, effect-once]
    end:
      tables:
        orders.orders: [[order-7, anna, pending]]
        orders.outbox:
          - {
              seq: 1,
              id: c4ca4238-a0b9-4382-8dcc-509a6f75849b,
              aggregate_type: order,
              aggregate_id: order-7,
              event_type: OrderPlaced,
              published_at: "2026-10-03 09:00:00+00",
            }
        billing.processed_events: [[c4ca4238-a0b9-4382-8dcc-509a6f75849b, "2026-10-03 09:00:00+00"]]
      log: { orders: { 0: [c4ca4238-a0b9-4382-8dcc-509a6f75849b] } }
      offsets: { billing: { orders: { 0: 1 } } }
      ledger: [[charge, c4ca4238-a0b9-4382-8dcc-509a6f75849b]]
      violates: []
  before-outbox:
    title: { en: "a crash between the order and its event", ru: "падение между заказом и событием" }
    steps:
      - run: { process: order-service, request: { order_id: order-7, customer_id: anna } }
        fault: { saveOutbox: crash-before }
        ask:
          en: The service dies between the order and its event. What is in the two tables?
          ru: Сервис падает между заказом и событием. Что окажется в двух таблицах?
        expect: { tables: { orders.orders: [], orders.outbox: [] } }
        say:
          en: "The order is written, the event is not. In a dual write this would be the lost event; here neither is committed."
          ru: "Заказ записан, событие нет. При двойной записи это было бы потерянное событие, а здесь ничего не закоммичено."
      - restart: order-service
      - run: { process: order-service, request: { order_id: order-7, customer_id: anna } }
        say:
          en: The client asks again.
          ru: Клиент повторяет запрос.
      - run: relay
        expect: { log: { orders: { 0: [c4ca4238-a0b9-4382-8dcc-509a6f75849b] } } }
      - run: billing
        expect: { outcome: applied }
    invariants: [no-lost-event, no-phantom-event, effect-once]
    end:
      tables:
        orders.orders: [[order-7, anna, pending]]
        orders.outbox:
          - {
              seq: 1,
              id: c4ca4238-a0b9-4382-8dcc-509a6f75849b,
              aggregate_type: order,
              aggregate_id: order-7,
              event_type: OrderPlaced,
              published_at: "2026-10-03 09:00:00+00",
            }
        billing.processed_events: [[c4ca4238-a0b9-4382-8dcc-509a6f75849b, "2026-10-03 09:00:00+00"]]
      log: { orders: { 0: [c4ca4238-a0b9-4382-8dcc-509a6f75849b] } }
      offsets: { billing: { orders: { 0: 1 } } }
      ledger: [[charge, c4ca4238-a0b9-4382-8dcc-509a6f75849b]]
      violates: []
  before-commit:
    title: { en: "a crash before COMMIT", ru: "падение до COMMIT" }
    steps:
      - run: { process: order-service, request: { order_id: order-7, customer_id: anna } }
        fault: { commit: crash-before }
        ask:
          en: The service dies before COMMIT. What is in the two tables?
          ru: Сервис падает до COMMIT. Что окажется в двух таблицах?
        expect: { tables: { orders.orders: [], orders.outbox: [] } }
        say:
          en: "Both rows are written and not committed. The database takes both back."
          ru: "Обе строки записаны, но не закоммичены. База откатывает обе."
      - restart: order-service
      - run: { process: order-service, request: { order_id: order-7, customer_id: anna } }
        say:
          en: The client asks again.
          ru: Клиент повторяет запрос.
      - run: relay
        expect: { log: { orders: { 0: [c81e728d-9d4c-4f63-8f06-7f89cc14862c] } } }
      - run: billing
        expect: { outcome: applied }
    invariants: [no-lost-event, no-phantom-event, effect-once]
    end:
      tables:
        orders.orders: [[order-7, anna, pending]]
        orders.outbox:
          - {
              seq: 2,
              id: c81e728d-9d4c-4f63-8f06-7f89cc14862c,
              aggregate_type: order,
              aggregate_id: order-7,
              event_type: OrderPlaced,
              published_at: "2026-10-03 09:00:00+00",
            }
        billing.processed_events: [[c81e728d-9d4c-4f63-8f06-7f89cc14862c, "2026-10-03 09:00:00+00"]]
      log: { orders: { 0: [c81e728d-9d4c-4f63-8f06-7f89cc14862c] } }
      offsets: { billing: { orders: { 0: 1 } } }
      ledger: [[charge, c81e728d-9d4c-4f63-8f06-7f89cc14862c]]
      violates: []
  after-commit:
    title: { en: "a crash after COMMIT, before the answer", ru: "падение после COMMIT, до ответа" }
    steps:
      - run: { process: order-service, request: { order_id: order-7, customer_id: anna } }
        fault: { commit: crash-after }
        expect:
          {
            tables:
              {
                orders.orders: [[order-7, anna, pending]],
                orders.outbox: [{ id: c4ca4238-a0b9-4382-8dcc-509a6f75849b, published_at: ~ }],
              },
          }
        say:
          en: Both rows are committed. The client has got no answer.
          ru: Обе строки закоммичены. Ответа клиент не получил.
      - restart: order-service
      - run: { process: order-service, request: { order_id: order-7, customer_id: anna } }
        ask:
          en: The client asks again for the same order. Is there a second event?
          ru: Клиент повторяет запрос о том же заказе. Появится ли второе событие?
        expect:
          {
            tables:
              {
                orders.orders: [[order-7, anna, pending]],
                orders.outbox: [{ id: c4ca4238-a0b9-4382-8dcc-509a6f75849b, published_at: ~ }],
              },
          }
        say:
          en: No. The order is there already, and its event was written with it.
          ru: Нет. Заказ уже есть, и событие записано вместе с ним.
      - run: relay
      - run: billing
        expect: { outcome: applied }
    invariants: [no-lost-event, no-phantom-event, effect-once]
    end:
      tables:
        orders.orders: [[order-7, anna, pending]]
        orders.outbox:
          - {
              seq: 1,
              id: c4ca4238-a0b9-4382-8dcc-509a6f75849b,
              aggregate_type: order,
              aggregate_id: order-7,
              event_type: OrderPlaced,
              published_at: "2026-10-03 09:00:00+00",
            }
        billing.processed_events: [[c4ca4238-a0b9-4382-8dcc-509a6f75849b, "2026-10-03 09:00:00+00"]]
      log: { orders: { 0: [c4ca4238-a0b9-4382-8dcc-509a6f75849b] } }
      offsets: { billing: { orders: { 0: 1 } } }
      ledger: [[charge, c4ca4238-a0b9-4382-8dcc-509a6f75849b]]
      violates: []
  relay-crash:
    title: { en: "a crash of the relay between ack and mark", ru: "падение relay между ack и отметкой" }
    steps:
      - run: { process: order-service, request: { order_id: order-7, customer_id: anna } }
      - run: relay
        fault: { mark: crash-before }
        expect: { log: { orders: { 0: [c4ca4238-a0b9-4382-8dcc-509a6f75849b] } } }
      - restart: relay
      - run: relay
        ask:
          en: Nothing is lost and nothing is phantom. Is the log without fault too?
          ru: Ничего не потеряно, фантомов нет. А лог тоже безупречен?
        expect: { log: { orders: { 0: [c4ca4238-a0b9-4382-8dcc-509a6f75849b, c4ca4238-a0b9-4382-8dcc-509a6f75849b] } } }
        say:
          en: It holds the event twice. That is what is left of the trouble, and a consumer can deal with it.
          ru: Событие в нём дважды. Это всё, что осталось от беды, и с этим консюмер справится.
      - run: { process: billing, until: idle }
        expect: { outcome: already-applied, ledger: [[charge, c4ca4238-a0b9-4382-8dcc-509a6f75849b]] }
        say:
          en: Billing charges once.
          ru: Биллинг списывает один раз.
    invariants: [no-lost-event, no-phantom-event, effect-once]
    end:
      tables:
        orders.orders: [[order-7, anna, pending]]
        orders.outbox:
          - {
              seq: 1,
              id: c4ca4238-a0b9-4382-8dcc-509a6f75849b,
              aggregate_type: order,
              aggregate_id: order-7,
              event_type: OrderPlaced,
              published_at: "2026-10-03 09:00:00+00",
            }
        billing.processed_events: [[c4ca4238-a0b9-4382-8dcc-509a6f75849b, "2026-10-03 09:00:00+00"]]
      log: { orders: { 0: [c4ca4238-a0b9-4382-8dcc-509a6f75849b, c4ca4238-a0b9-4382-8dcc-509a6f75849b] } }
      offsets: { billing: { orders: { 0: 2 } } }
      ledger: [[charge, c4ca4238-a0b9-4382-8dcc-509a6f75849b]]
      violates: []
