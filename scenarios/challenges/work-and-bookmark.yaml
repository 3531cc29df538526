id: work-and-bookmark
title:
  en: Work and bookmark
  ru: Работа и закладка
teaches:
  en: >-
    Committing the offset before the payment gives at-most-once delivery: a crash can lose the order. Committing it last
    gives at-least-once delivery, so the consumer has to skip duplicates.
  ru: >-
    Коммит offset до коммита платежа даёт at-most-once: при падении заказ может пропасть. Если коммитить offset
    последним, получится at-least-once, и консьюмер должен отсеивать дубли.

survives: [duplicates, pauses, outages, replay, backlog]
challenge:
  goal:
    en: >-
      Make sure that every order is paid exactly once. billing has an inbox and uses one transaction, but can still lose
      a payment. Ids can arrive out of order. Every order has a customer and a positive amount.
    ru: >-
      Сделайте так, чтобы каждый заказ был оплачен ровно один раз. У billing есть и inbox, и общая транзакция, но платёж
      всё равно может потеряться. Id могут идти не по порядку. У каждого заказа есть клиент и положительная сумма.
  backlog: { event_id: "order-${n}" }
  scripted: [late-duplicate]
  inputs:
    order:
      ids: event_id
      fields: { customer: [Anna, Boris, Vera], amount: [1, 200, 20000001] }
  losses:
    every-order-is-paid-once:
      duplicated:
        en: ${customer} paid ${times} for ${event_id}.
        ru: ${customer} ${times} платит за ${event_id}.
      missing:
        en: ${customer} never paid for ${event_id}.
        ru: Заказ ${event_id} (${customer}) остался неоплаченным.
      wrong:
        en: The payment for ${event_id} does not match what ${customer} ordered.
        ru: Платёж за ${event_id} (${customer}) не совпадает с заказом.
    drained:
      stuck:
        en: billing never gets past ${customer}'s ${event_id}.
        ru: billing застрял на заказе ${event_id} (${customer}).
  hints:
    - en: >-
        BEGIN and COMMIT cover only PostgreSQL. If billing crashes before COMMIT, which of its lines is not rolled back?
      ru: >-
        BEGIN и COMMIT действуют только на PostgreSQL. Если billing упадёт до COMMIT, какая из его строк не отменится?
    - en: >-
        Swap the lines "commit offset" and COMMIT.
      ru: >-
        Поменяйте местами строки «commit offset» и COMMIT.
  solution:
    schema:
      billing:
    code:
      billing: |
        BEGIN
        INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
        if row
          INSERT INTO payments VALUES (:event_id, :customer, :amount)
        end
        COMMIT
        commit offset
  must-lose:
    # A large amount does not fit the column.
    small-amount:
      schema:
        billing: |
          CREATE TABLE payments (event_id text, customer text, amount smallint);
          CREATE TABLE inbox (event_id text PRIMARY KEY);
      code:
        billing: |
          BEGIN
          INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
          if row
            INSERT INTO payments VALUES (:event_id, :customer, :amount)
          end
          COMMIT
          commit offset

databases:
  billing:
    schema: |
      CREATE TABLE payments (event_id text, customer text, amount integer);
      CREATE TABLE inbox (event_id text PRIMARY KEY);
    roles: { effect: payments }
topics:
  orders: { partitions: 1 }
events:
  order-1: { topic: orders, value: { event_id: order-1, customer: Anna, amount: 500 } }
  order-2: { topic: orders, value: { event_id: order-2, customer: Boris, amount: 300 } }
  vera-1: { topic: orders, value: { event_id: order-7, customer: Vera, amount: 200 } }
  vera-2: { topic: orders, value: { event_id: order-2, customer: Vera, amount: 200 } }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
processes:
  billing:
    program: handler
    database: billing
    group: billing
    code: |
      BEGIN
      INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
      if row
        INSERT INTO payments VALUES (:event_id, :customer, :amount)
      end
      commit offset
      COMMIT
invariants:
  - once-per-fact:
      name: every-order-is-paid-once
      table: billing.payments
      fact: [event_id, customer, amount]
      topic: orders
  - one-row-per-event
  - drained

branches:
  main:
    title: { en: Anna and Boris, ru: Анна и Борис }
    steps:
      - shop: { produce: [order-1, order-2] }
      - { run: billing, times: 2 }
  other-orders:
    title: { en: Other orders, ru: Другие заказы }
    steps:
      - shop: { produce: [vera-1, vera-2] }
      - { run: billing, times: 2 }
  late-duplicate:
    title: { en: A duplicate a day later, ru: Дубль через сутки }
    steps:
      - shop: { produce: order-2 }
      - run: billing
      - advance: 25h
      # A new order first, because the code may clean its inbox after it handles a record.
      - shop: { produce: vera-1 }
      - run: billing
      - shop: { produce: order-2 }
      - run: billing
