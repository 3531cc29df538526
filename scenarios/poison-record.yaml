id: poison-record
title:
  en: One order cannot be stored
  ru: Один заказ не удаётся сохранить
teaches:
  en: >-
    A poison message fails on every attempt. A group has one offset per partition, so while billing retries that record,
    all later orders in the partition wait. This is head-of-line blocking. The fix is to save the record in a
    dead-letter queue for a person to inspect, and only then commit the offset.
  ru: >-
    Запись, на которой падает каждая попытка, называют poison message. Offset у группы один на партицию, поэтому, пока
    billing её ретраит, все следующие заказы партиции ждут: это head-of-line blocking. Выход — отложить запись в DLQ
    (dead-letter queue) для ручного разбора и только потом закоммитить offset.

databases:
  billing:
    schema: |
      CREATE TABLE payments (event_id text PRIMARY KEY, customer text, amount integer);
      CREATE TABLE bad_orders (event_id text PRIMARY KEY, value text);
    roles: { effect: [payments, bad_orders] }
topics:
  orders: { partitions: 2 }
events:
  order-1: { topic: orders, partition: 0, value: { event_id: order-1, customer: Anna, amount: 500 EUR } }
  order-2: { topic: orders, partition: 0, value: { event_id: order-2, customer: Boris, amount: 300 } }
  order-3: { topic: orders, partition: 1, value: { event_id: order-3, customer: Vera, amount: 200 } }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0, 1: 0 } }
actors:
  billing:
    database: billing
    group: billing
    listing: |
      INSERT INTO payments VALUES (:event_id, :customer, :amount)
      commit offset
invariants:
  - no-lost-event
  - name: good-orders-are-paid
    sql: SELECT 'order-2' AS event_id WHERE NOT EXISTS (SELECT FROM payments WHERE event_id = 'order-2')
    message:
      en: Boris placed a valid order, but it is still not paid.
      ru: С заказом Бориса всё в порядке, но он так и не оплачен.
define:
  charge: INSERT INTO payments VALUES (${order.event}, ${order.value.customer}, ${order.value.amount})

steps:
  - shop: { produce: order-1 }
    say:
      en: >-
        Until now, trying again (a retry) has always helped billing. But today a bug in shop wrote the amount of Anna's
        order as "500 EUR" instead of a number.
      ru: >-
        До сих пор billing всегда выручала повторная попытка (ретрай). Но сегодня из-за бага в shop в сумму заказа Анны
        вместо числа попала строка «500 EUR».
  - shop: { produce: order-2 }
  - shop: { produce: order-3 }
    say:
      en: The other two orders are fine. order-2 is behind the broken one, and order-3 is in another partition.
      ru: Два других заказа в порядке. order-2 стоит за битым, а order-3 попал в другую партицию.
  - billing: { fetch: { max: 1, partition: 0 } }
    as: order
    expect: { records: [order-1] }
  - billing: { do: charge }
    expect: { error: 22P02 }
    say:
      en: After an error, billing does not commit the offset, so that no order is lost. It exits and tries again.
      ru: После ошибки billing не коммитит offset, чтобы не потерять заказ. Он завершается и пробует заново.
  - crash: billing
  - restart: billing
  - billing: { fetch: { max: 1, partition: 0 } }
    as: order
    expect: { records: [order-1] }
    ask:
      question:
        en: order-1 has failed, and billing reads partition 0 again. What does Kafka give it?
        ru: На order-1 была ошибка, и billing снова читает партицию 0. Что ему отдаст Kafka?
      answers:
        - { en: "order-1, however often it has failed", ru: "order-1, сколько бы ошибок ни было" }
        - { en: "order-1, but only a few more times", ru: "order-1, но лишь ещё несколько раз" }
        - { en: "order-2, and order-1 later", ru: "order-2, а order-1 — позже" }
      right: 1
      because:
        en: Kafka neither sees the errors of a consumer group nor counts its attempts.
        ru: Kafka не видит ошибок группы и не считает её попытки.
  - billing: { do: charge }
    expect: { error: 22P02 }
    say:
      en: The same bytes cause the same error. Such a record is called a poison message, or poison record.
      ru: Те же байты — та же ошибка. Такую запись называют ядовитой (poison message).
  - billing: { seek: { partition: 0, offset: 0 } }
    say:
      en: This time billing stays up. It seeks back to retry the record, and meanwhile reads the other partition.
      ru: На этот раз billing не падает. Он возвращается к записи для ретрая, а пока читает другую партицию.
  - billing: { fetch: { max: 1, partition: 1 } }
    as: order
    expect: { records: [order-3] }
  - billing: { do: charge }
  - billing: { commit-offset: { partition: 1, offset: 1 } }
    say:
      en: The number of records from the bookmark to the end of a partition is called its lag. Here it is now 0.
      ru: Число записей от закладки до конца партиции называют лагом. В этой партиции он теперь нулевой.

branches:
  # Stored links refer to this run as "main".
  main:
    title: { en: retries only, ru: только ретраи }
    steps:
      - check: { lag: { billing: { orders: { 0: 2, 1: 0 } } } }
        ask:
          question:
            en: Vera has paid, and billing keeps retrying order-1. When is Boris's order-2 paid?
            ru: Вера заплатила, а billing всё повторяет order-1. Когда будет оплачен order-2 Бориса?
          answers:
            - { en: Between two retries, ru: Между двумя попытками }
            - { en: As soon as another consumer joins the group, ru: Как только в группе появится второй консьюмер }
            - { en: Not before billing gets past order-1, ru: "Не раньше, чем billing разберётся с order-1" }
          right: 3
          because:
            en: Whichever consumer owns the partition starts at order-1. The symptom is growing lag in one partition.
            ru: Любой владелец партиции начнёт с order-1. Заметить это можно по лагу, который растёт в одной партиции.
    end:
      tables:
        billing.bad_orders: []
        billing.payments: [[order-3, Vera, 200]]
      offsets:
        billing: { orders: { 0: 0, 1: 1 } }
      log: { orders: { 0: [order-1, order-2], 1: [order-3] } }
      violates: [good-orders-are-paid]
  fix:
    title: { en: fixed with a dead-letter queue, ru: чиним с помощью DLQ }
    always-shown: true
    actors:
      billing:
        listing: |
          INSERT INTO payments VALUES (:event_id, :customer, :amount)
          commit offset
          on bad data
            INSERT INTO bad_orders VALUES (:event_id, :value) ON CONFLICT DO NOTHING
            commit offset
    steps:
      - billing: { fetch: { max: 1, partition: 0 } }
        as: order
        expect: { records: [order-1] }
      - billing: INSERT INTO bad_orders VALUES (${order.event}, ${order.value}) ON CONFLICT DO NOTHING
        say:
          en: >-
            No retry can fix the amount, so billing saves the whole record for a person to inspect. Such a table or
            topic is called a dead-letter queue.
          ru: >-
            Ретраи сумму не исправят, поэтому billing откладывает всю запись для ручного разбора. Такую таблицу или
            топик называют DLQ (dead-letter queue).
      - billing: { commit-offset: { partition: 0, offset: 1 } }
        say:
          en: Anna's order is saved, so the bookmark can move past it.
          ru: Заказ Анны сохранён, теперь закладку можно сдвинуть.
      - billing: { fetch: { max: 1, partition: 0 } }
        as: order
        expect: { records: [order-2] }
      - billing: { do: charge }
      - billing: { commit-offset: { partition: 0, offset: 2 } }
        say:
          en: Boris has paid, and the lag is 0 in both partitions.
          ru: Борис заплатил, лаг в обеих партициях нулевой.
    end:
      tables:
        billing.bad_orders: [[order-1, '{"event_id":"order-1","customer":"Anna","amount":"500 EUR"}']]
        billing.payments: [[order-3, Vera, 200], [order-2, Boris, 300]]
      offsets:
        billing: { orders: { 0: 2, 1: 1 } }
      log: { orders: { 0: [order-1, order-2], 1: [order-3] } }
      violates: []
