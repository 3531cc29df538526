id: retry-is-not-the-cure
title:
  en: A failed dual write is retried
  ru: Ретрай после сбоя двойной записи
intro:
  en: >-
    Anna places order-7 and sees an error. The team believes that a retry is enough to give her one order and one
    charge.
  ru: >-
    Анна оформляет order-7 и видит ошибку. Команда уверена: хватит ретрая, чтобы получились один заказ и одно списание.
teaches:
  en: >-
    The retry recovered a lost event. But if only the ack is lost, the same retry sends a duplicate, and no retry can
    undo a phantom event. Retries do not make a dual write atomic.
  ru: >-
    Ретрай вернул потерянное событие. Но если пропал только ack, тот же ретрай создаст дубль, а фантомное событие он не
    отменит. Ретраи не делают двойную запись (dual write) атомарной.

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
      en: >-
        The customer repeats a failed request with the same order_id. The service runs every step again; saveOrder does
        nothing if the order exists.
      ru: >-
        При сбое покупатель повторяет запрос с тем же order_id. Сервис заново выполняет все шаги; если заказ уже есть,
        saveOrder ничего не меняет.

branches:
  healed:
    title: { en: retry after a lost event, ru: ретрай после потери события }
    invariants: [no-lost-event]
    steps:
      - run: { process: db-first, request: { order_id: order-7, customer_id: anna } }
        fault: { produce: crash-before }
        expect: { tables: { orders.orders: [[order-7, anna, pending]] }, log: { orders: { 0: [] } } }
      - restart: db-first
      - run: { process: db-first, request: { order_id: order-7, customer_id: anna } }
        expect: { tables: { orders.orders: [[order-7, anna, pending]] }, log: { orders: { 0: [order-7] } } }
        ask:
          question:
            en: The customer repeats the request, and nothing fails. How many records will Kafka have?
            ru: Покупатель повторяет запрос, сбоев нет. Сколько записей окажется в Kafka?
          answers:
            - { en: "None: the order exists, so nothing is sent", ru: "Ни одной: заказ уже есть, отправлять нечего" }
            - { en: "Two: one from each attempt", ru: "Две: по одной на попытку" }
            - { en: "One: from the second attempt", ru: "Одна: от второй попытки" }
          right: 3
          because:
            en: >-
              The service sends the event on every attempt, and the first never reached Kafka. This helps only if the
              customer does retry.
            ru: >-
              Сервис шлёт событие при каждой попытке, а первая до Kafka не дошла. Без повторного запроса событие бы
              пропало.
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
    title: { en: retry after a lost ack, ru: ретрай после потери ack }
    invariants: [no-lost-event]
    steps:
      - run: { process: db-first, request: { order_id: order-7, customer_id: anna } }
        fault: { produce: crash-after }
        expect: { tables: { orders.orders: [[order-7, anna, pending]] }, log: { orders: { 0: [order-7] } } }
        say:
          en: The customer gets no reply and cannot tell whether the order went through.
          ru: Покупатель не получает ответа и не знает, оформлен ли заказ.
      - restart: db-first
      - run: { process: db-first, request: { order_id: order-7, customer_id: anna } }
        expect: { log: { orders: { 0: [order-7, order-7] } } }
        ask:
          question:
            en: The customer repeats the request, and nothing fails. How many records will Kafka have?
            ru: Покупатель повторяет запрос, сбоев нет. Сколько записей окажется в Kafka?
          answers:
            - { en: "Two: one from each attempt", ru: "Две: по одной на попытку" }
            - { en: "One: the idempotent producer drops the copy", ru: "Одна: идемпотентный продюсер отбросит дубль" }
            - { en: "One: the service knows it has sent the event", ru: "Одна: сервис знает, что уже отправил событие" }
          right: 1
          because:
            en: >-
              The service does not remember the first send. An idempotent producer deduplicates only its own retries,
              not a new send.
            ru: >-
              О первой отправке сервис ничего не помнит. Идемпотентный продюсер убирает дубли только своих внутренних
              ретраев, а это новая отправка.
      - run: { process: billing, until: idle }
        expect: { ledger: [[charge, order-7], [charge, order-7]] }
        say:
          en: This billing does not check the event_id, so the customer pays twice.
          ru: Этот биллинг не проверяет event_id, и покупатель платит дважды.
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
    title: { en: retry after a phantom event, ru: ретрай после фантомного события }
    steps:
      - run: { process: broker-first, request: { order_id: order-7, customer_id: anna } }
        fault: { saveOrder: { error: "53100" } }
        expect: { tables: { orders.orders: [] }, log: { orders: { 0: [order-7] } } }
        say:
          en: This version sends the event first, so Kafka now has a phantom event.
          ru: Эта версия сначала отправляет событие, и в Kafka остаётся фантом.
      - run: { process: broker-first, request: { order_id: order-7, customer_id: anna } }
        fault: { saveOrder: { error: "53100" } }
        expect: { tables: { orders.orders: [] }, log: { orders: { 0: [order-7, order-7] } } }
        ask:
          question:
            en: The customer repeats the request, and the database's disk is still full. What will Kafka have?
            ru: Покупатель повторяет запрос, а места на диске у базы всё ещё нет. Что окажется в Kafka?
          answers:
            - { en: "One phantom: the new record replaces the old one", ru: "Один фантом: новая запись заменит старую" }
            - { en: "Two phantoms: one from each attempt", ru: "Два фантома: по одному на попытку" }
            - en: "One phantom: the rollback cancels the new record"
              ru: "Один фантом: новую запись отменит rollback"
          right: 2
          because:
            en: Each attempt sends the event before the INSERT fails, and a rollback does not reach Kafka.
            ru: Событие каждый раз уходит раньше, чем падает INSERT, а rollback на Kafka не действует.
      - run: { process: billing, until: idle }
        expect: { ledger: [[charge, order-7], [charge, order-7]] }
        say:
          en: The customer gave up, but pays twice for an order that does not exist.
          ru: Покупатель сдался и ушёл, а деньги за несуществующий заказ списаны дважды.
    end:
      tables:
        orders.orders: []
        orders.outbox: []
        billing.processed_events: []
      log: { orders: { 0: [order-7, order-7] } }
      offsets: { billing: { orders: { 0: 2 } } }
      ledger: [[charge, order-7], [charge, order-7]]
      violates: { charge-every-time: [no-phantom-event, effect-once], charge-once: [no-phantom-event] }
