id: dead-letter-topic
title:
  en: A dead-letter topic for the broken order
  ru: Битый заказ уходит в DLQ
intro:
  en: >-
    billing cannot charge Anna for her malformed order, and Boris's waits behind it. The shop wants Boris's payment now,
    without losing Anna's order.
  ru: >-
    billing не может списать деньги за битый заказ Анны, а за ним ждёт заказ Бориса. Магазин хочет получить оплату от
    Бориса и не потерять заказ Анны.
teaches:
  en: >-
    A dead-letter queue (DLQ), in Kafka a separate topic, unblocks the partition and keeps the poison message for a
    person to inspect. Send the copy, wait for the ack, and only then commit the offset. A crash can then make a second
    copy, but it cannot lose the order.
  ru: >-
    DLQ (dead-letter queue) освобождает партицию и сохраняет битую запись (poison message), чтобы с ней разобрался
    человек. Отправьте копию, дождитесь ack и только потом коммитьте offset. Тогда из-за падения может появиться вторая
    копия, но заказ не пропадёт.

databases:
  billing:
    schema: CREATE TABLE payments (event_id text PRIMARY KEY, customer text, amount integer)
    roles: { effect: payments }
topics:
  orders: { partitions: 1 }
  orders.dlq: { partitions: 1 }
events:
  order-1: { topic: orders, value: { event_id: order-1, customer: Anna, amount: 500 EUR } }
  order-2: { topic: orders, value: { event_id: order-2, customer: Boris, amount: 300 } }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 }, dead-letter: orders.dlq }
actors:
  billing: { database: billing, group: billing }
invariants:
  - no-lost-event
define:
  charge: INSERT INTO payments VALUES (${order.event}, ${order.value.customer}, ${order.value.amount})
  park: { produce: { topic: orders.dlq, value: "${order.value}" } }

steps:
  - shop: { produce: order-1 }
    say:
      en: >-
        This is a poison message: its amount is "500 EUR" instead of a number.
      ru: "Это poison message: вместо числа в сумме строка «500 EUR»."
  - shop: { produce: order-2 }
  - billing: { fetch: 1 }
    as: order
    expect: { records: [order-1] }
  - billing: { do: charge }
    expect: { error: 22P02 }
    say:
      en: No retry can fix this error. So billing will copy the record to another topic, the dead-letter topic.
      ru: Такую ошибку ретраями не исправить. Поэтому billing скопирует запись в отдельный топик — DLQ.

branches:
  copy-first:
    title: { en: "the copy, then the offset", ru: "сначала копия, потом offset" }
    actors:
      billing:
        listing: &copy-first |
          INSERT INTO payments VALUES (:event_id, :customer, :amount)
          commit offset
          on bad data
            send to orders.dlq
            commit offset
    steps:
      - billing: { do: park }
      - billing: { commit-offset: 1 }
        say:
          en: Kafka acknowledged the copy, so it is safe to move past the original.
          ru: Kafka подтвердила копию, так что offset можно двигать дальше.
      - billing: { fetch: 1 }
        as: order
        expect: { records: [order-2] }
      - billing: { do: charge }
      - billing: { commit-offset: 2 }
        ask:
          question:
            en: Boris has paid, and billing commits offset 2. What happens to Anna's order next?
            ru: Борис заплатил, и billing коммитит offset 2. Что дальше будет с заказом Анны?
          answers:
            - { en: Kafka returns it to orders after a delay, ru: Через некоторое время Kafka вернёт его в orders }
            - { en: Kafka tells shop to send it again, ru: Kafka попросит shop отправить его заново }
            - { en: Nothing until a person or a program reads the DLQ, ru: "Ничего, пока кто-нибудь не прочитает DLQ" }
          right: 3
          because:
            en: It is an ordinary topic, and retention deletes its records too. Set an alert on it.
            ru: Это обычный топик, и срок хранения у него тоже есть. Поставьте на него алерт.
    end:
      tables:
        billing.payments: [[order-2, Boris, 300]]
      offsets:
        billing: { orders: { 0: 2 } }
      log: { orders: { 0: [order-1, order-2] }, orders.dlq: { 0: [order-1] } }
      violates: []
  crash-after-copy:
    title: { en: "the copy, then a crash", ru: "сначала копия, потом падение" }
    actors:
      billing:
        listing: *copy-first
    steps:
      - billing: { do: park }
      - crash: billing
      - restart: billing
      - billing: { fetch: 1 }
        as: order
        expect: { records: [order-1] }
      - billing: { do: charge }
        expect: { error: 22P02 }
      - billing: { do: park }
        ask:
          question:
            en: order-1 is already in the DLQ, and billing sends it there again. What does Kafka do?
            ru: order-1 уже лежит в DLQ, а billing отправляет его туда снова. Что сделает Kafka?
          answers:
            - { en: It stores a second copy, ru: Сохранит вторую копию }
            - { en: It recognizes the duplicate and drops it, ru: Распознает дубль и отбросит его }
            - { en: It replaces the first copy, ru: Заменит первую копию }
          right: 1
          because:
            en: To Kafka this is a new send. The program that reads the DLQ needs an inbox too.
            ru: Для Kafka это новая отправка. Программе, которая разбирает DLQ, тоже нужен inbox.
      - billing: { commit-offset: 1 }
    end:
      tables:
        billing.payments: []
      offsets:
        billing: { orders: { 0: 1 } }
      log: { orders: { 0: [order-1, order-2] }, orders.dlq: { 0: [order-1, order-1] } }
      violates: []
  offset-first:
    title: { en: "the offset, then a crash", ru: "сначала offset, потом падение" }
    steps:
      - billing: { enqueue: { topic: orders.dlq, value: "${order.value}" } }
        as: copy
        say:
          en: The send call returned, but the copy is still only in billing's memory.
          ru: Вызов send вернул управление, но копия пока только в памяти billing.
      - billing: { commit-offset: 1 }
      - crash: billing
      - restart: billing
      - billing: { fetch: 1 }
        expect: { records: [order-2] }
        ask:
          question:
            en: billing committed the offset without waiting for the ack, and crashed. Where does order-1 wait now?
            ru: billing закоммитил offset, не дождавшись ack, и упал. Где теперь ждёт обработки order-1?
          answers:
            - { en: In the DLQ, ru: В DLQ }
            - { en: "Nowhere: no consumer will get it", ru: "Нигде: его уже никто не получит" }
            - { en: "In orders, and billing gets it now", ru: "В orders, и billing сейчас его получит" }
          right: 2
          because:
            en: The copy was lost in the crash, and the committed offset is past the original.
            ru: Копия пропала вместе с процессом, а закоммиченный offset уже за оригиналом.
    end:
      tables:
        billing.payments: []
      offsets:
        billing: { orders: { 0: 1 } }
      log: { orders: { 0: [order-1, order-2] }, orders.dlq: { 0: [] } }
      violates: [no-lost-event]
