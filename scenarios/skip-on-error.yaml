id: skip-on-error
title:
  en: Catch the error and continue
  ru: Поймать ошибку и читать дальше
intro:
  en: >-
    Anna's order is malformed, and Boris's waits behind it. The shop wants to be paid for both, but the on-call engineer
    first wants billing to move again.
  ru: >-
    Заказ Анны битый, а за ним ждёт заказ Бориса. Магазину нужны деньги за оба, а дежурному — чтобы billing поскорее
    заработал.
teaches:
  en: >-
    Skipping unblocks the partition, but the skipped order is lost, and the lag of 0 hides that. A consumer that skips
    on every error also loses good orders while its database is down. Retry transient errors, and send only poison
    messages to a dead-letter queue.
  ru: >-
    Пропуск освобождает партицию, но пропущенный заказ теряется, а по нулевому лагу этого не видно. Если пропускать при
    любой ошибке, то во время сбоя базы пропадут и нормальные заказы. Временные ошибки нужно ретраить, а в DLQ
    отправлять только битые записи (poison message).

databases:
  billing:
    schema: CREATE TABLE payments (event_id text PRIMARY KEY, customer text, amount integer)
    roles: { effect: payments }
topics:
  orders: { partitions: 1 }
events:
  order-1: { topic: orders, value: { event_id: order-1, customer: Anna, amount: 500 EUR } }
  order-2: { topic: orders, value: { event_id: order-2, customer: Boris, amount: 300 } }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
actors:
  billing:
    database: billing
    group: billing
    listing: |
      INSERT INTO payments VALUES (:event_id, :customer, :amount)
      commit offset
      on any error
        commit offset
invariants:
  - no-lost-event
define:
  charge: INSERT INTO payments VALUES (${order.event}, ${order.value.customer}, ${order.value.amount})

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
  - billing: { commit-offset: 1 }
    say:
      en: "This version of billing catches every error, prints it and commits the offset."
      ru: Эта версия billing ловит любую ошибку, печатает её и коммитит offset.
  - billing: { fetch: 1 }
    as: order
    expect: { records: [order-2] }

branches:
  database-up:
    title: { en: the database works, ru: база работает }
    steps:
      - billing: { do: charge }
      - billing: { commit-offset: 2 }
        expect: { lag: { billing: { orders: { 0: 0 } } } }
        ask:
          question:
            en: Boris has paid, and billing commits offset 2. What will Kafka show about Anna's order?
            ru: Борис заплатил, и billing коммитит offset 2. Что Kafka покажет про заказ Анны?
          answers:
            - { en: "A lag of 1, for the unpaid order", ru: "Лаг 1: один заказ не оплачен" }
            - { en: "Nothing: the lag is 0", ru: "Ничего: лаг равен 0" }
            - { en: It will list the record as skipped, ru: Запись попадёт в список пропущенных }
          right: 2
          because:
            en: The record stays in the log until retention deletes it, but the group will not come back to it.
            ru: Запись пролежит в логе до конца срока хранения, но группа к ней уже не вернётся.
    end:
      tables:
        billing.payments: [[order-2, Boris, 300]]
      offsets:
        billing: { orders: { 0: 2 } }
      log: { orders: { 0: [order-1, order-2] } }
      violates: [no-lost-event]
  database-down:
    title: { en: the database fails for a moment, ru: база ненадолго отказала }
    steps:
      - billing: { do: charge }
        fault: lost-request
        say:
          en: Nothing is wrong with this order. A second attempt would succeed.
          ru: С этим заказом всё в порядке. Вторая попытка прошла бы.
      - billing: { commit-offset: 2 }
        ask:
          question:
            en: The connection broke, and billing treats that like any other error. What becomes of Boris's order?
            ru: Соединение оборвалось, и billing поступает как при любой ошибке. Что будет с заказом Бориса?
          answers:
            - { en: It is lost like the broken one, ru: "Он потеряется, как и битый" }
            - { en: It comes again when the database is back, ru: "Он придёт снова, когда база заработает" }
            - { en: It comes again after a restart of billing, ru: Он придёт снова после перезапуска billing }
          right: 1
          because:
            en: The committed offset is past it. A longer outage would lose every order that arrives meanwhile.
            ru: Закоммиченный offset уже за ним. При долгом сбое пропали бы все заказы за это время.
    end:
      tables:
        billing.payments: []
      offsets:
        billing: { orders: { 0: 2 } }
      log: { orders: { 0: [order-1, order-2] } }
      violates: [no-lost-event]
