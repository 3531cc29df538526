id: dual-write-four-outcomes
title:
  en: A service writes to PostgreSQL and to Kafka
  ru: Сервис пишет и в PostgreSQL, и в Kafka
intro:
  en: >-
    Anna is checking out at an online shop. If its order service and billing disagree, she gets the goods for free, or
    pays for nothing.
  ru: >-
    Анна покупает товар в интернет-магазине. Если данные сервиса заказов и биллинга разойдутся, она получит его даром
    или заплатит ни за что.
teaches:
  en: >-
    This is a dual write: no transaction covers both writes. Without a failure both succeed. A crash can leave an order
    without an event (a lost event), an event without an order (a phantom, which billing still charges for), or nothing
    at all.
  ru: >-
    Это двойная запись (dual write): общей транзакции у базы и Kafka нет. Без сбоев сохраняются и заказ, и событие.
    После падения может остаться заказ без события, событие без заказа (фантом, за который биллинг спишет деньги) или
    ничего.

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
      en: A customer places order-7. The service must store the order and tell billing about it through Kafka.
      ru: Покупатель оформляет order-7. Сервис должен сохранить заказ и сообщить о нём биллингу через Kafka.

branches:
  both:
    title: { en: no failure, ru: без сбоев }
    invariants: [no-lost-event, no-phantom-event, effect-once]
    steps:
      - run: { process: db-first, request: { order_id: order-7, customer_id: anna } }
        expect:
          tables: { orders.orders: [[order-7, anna, pending]] }
          log: { orders: { 0: [order-7] } }
        ask:
          question:
            en: >-
              db-first stores the order in a transaction and also sends an event to Kafka. Nothing fails. What does its
              COMMIT cover?
            ru: db-first сохраняет заказ в транзакции и отправляет событие в Kafka. Сбоев нет. На что распространяется его COMMIT?
          answers:
            - en: "The order and the event: they appear together"
              ru: "На заказ и событие: они появятся одновременно"
            - { en: "Only the order: the event is a separate write", ru: "Только на заказ: событие пишется отдельно" }
            - { en: The order and a note to send the event later, ru: "На заказ и отметку, что событие надо отправить" }
          right: 2
          because:
            en: Kafka takes no part in a PostgreSQL transaction. Between commit and produce the order exists without its event.
            ru: Kafka в транзакции PostgreSQL не участвует. Между commit и produce заказ уже есть, а события ещё нет.
      - run: billing
        expect: { outcome: applied, ledger: [[charge, order-7]] }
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
    title: { en: crash between COMMIT and produce, ru: падение между COMMIT и produce }
    invariants: [no-lost-event]
    steps:
      - run: { process: db-first, request: { order_id: order-7, customer_id: anna } }
        fault: { produce: crash-before }
        expect:
          tables: { orders.orders: [[order-7, anna, pending]] }
          log: { orders: { 0: [] } }
      - restart: db-first
      - run: billing
        expect: { ledger: [] }
        ask:
          question:
            en: The order is stored, and the service is running again. What will billing find in Kafka?
            ru: Заказ сохранён, сервис снова работает. Что биллинг найдёт в Kafka?
          answers:
            - en: "The event: the producer retries after the restart"
              ru: "Событие: после рестарта продюсер сделает retry"
            - { en: "The event: it was committed with the order", ru: "Событие: оно закоммичено вместе с заказом" }
            - { en: "Nothing: the service never sends this event", ru: "Ничего: это событие сервис уже не отправит" }
          right: 3
          because:
            en: The unsent event existed only in the memory of the crashed process.
            ru: Неотправленное событие было только в памяти упавшего процесса.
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
    title: { en: crash between produce and COMMIT, ru: падение между produce и COMMIT }
    invariants: [no-phantom-event, effect-once]
    steps:
      - run: { process: broker-first, request: { order_id: order-7, customer_id: anna } }
        fault: { commit: crash-before }
        expect:
          tables: { orders.orders: [] }
          log: { orders: { 0: [order-7] } }
        say:
          en: This version sends the event first, so that a crash cannot lose it.
          ru: Эта версия сначала отправляет событие, чтобы не потерять его при падении.
      - restart: broker-first
      - run: billing
        expect: { outcome: applied, ledger: [[charge, order-7]] }
        ask:
          question:
            en: PostgreSQL has rolled the order back. billing, which has an inbox, now polls Kafka. What will it do?
            ru: PostgreSQL откатил заказ. Теперь биллинг читает топик; inbox у него есть. Что он сделает?
          answers:
            - { en: Read the event and charge the customer, ru: Прочитает событие и спишет деньги }
            - { en: Read the event and reject it in tryInbox, ru: Прочитает событие и отсеет его в tryInbox }
            - { en: "Find nothing: the event was rolled back too", ru: "Ничего не найдёт: событие тоже откатилось" }
          right: 1
          because:
            en: >-
              A rollback does not reach Kafka, and an inbox catches only duplicates. An event without an order, a phantom,
              looks like any other.
            ru: >-
              Rollback на Kafka не действует, а inbox ловит только дубли. Событие без заказа (фантом) выглядит как любое
              другое.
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
    title: { en: crash before COMMIT and produce, ru: падение до COMMIT и produce }
    steps:
      - run: { process: db-first, request: { order_id: order-7, customer_id: anna } }
        fault: { commit: crash-before }
        expect:
          tables: { orders.orders: [] }
          log: { orders: { 0: [] } }
        ask:
          question:
            en: db-first sends the event after COMMIT. This time it inserts the order and crashes before COMMIT. What is left?
            ru: db-first отправляет событие после COMMIT. На этот раз он вставит заказ и упадёт до COMMIT. Что останется?
          answers:
            - { en: The order without its event, ru: Заказ без события }
            - { en: Neither the order nor the event, ru: "Ни заказа, ни события" }
            - { en: The event without its order, ru: Событие без заказа }
          right: 2
          because:
            en: PostgreSQL rolls the order back, and the service never reaches produce. The two systems agree only by luck.
            ru: Заказ откатился, а до produce дело не дошло. База и Kafka не разошлись, но это просто везение.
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
