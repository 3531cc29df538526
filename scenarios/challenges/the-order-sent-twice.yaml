id: the-order-sent-twice
title:
  en: The order that is sent twice
  ru: Заказ, отправленный дважды
teaches:
  en: >-
    An offset identifies a record, but one event can be in several records. Only the event id detects every duplicate,
    so use it as the deduplication key (also called an idempotency key).
  ru: >-
    Offset — это номер записи, а одно событие может лежать в нескольких записях. Поэтому ключом дедупликации (ключом
    идемпотентности) должен быть id события.

survives: [pauses, outages, replay, backlog]
challenge:
  goal:
    en: >-
      Make sure that every order is paid exactly once. shop sent Boris's order twice. billing has an inbox, but Boris
      still pays twice. Ids can arrive out of order, and a duplicate can have an extra field. Every order has a customer
      and a positive amount.
    ru: >-
      Сделайте так, чтобы каждый заказ был оплачен ровно один раз. shop отправил заказ Бориса дважды. У billing есть
      inbox, но Борис всё равно платит два раза. Id могут идти не по порядку, а дубль может прийти с лишним полем. У
      каждого заказа есть клиент и положительная сумма.
  backlog: { event_id: "order-${n}" }
  scripted: [late-duplicate, busy-day]
  inputs:
    order:
      ids: event_id
      fields: { customer: [Anna, Boris, Vera], amount: [1, 200, 20000001], attempt: [1, 2] }
      optional: attempt
      key: customer
    retry:
      of: order
      overtakes: true
      fields: { attempt: [2, 3], trace: [t-1, t-2] }
      optional: [attempt, trace]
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
        Look at the two copies of order-2 in the log. What is the same in both, and what differs?
      ru: >-
        Посмотрите на две копии order-2 в логе. Что у них общее, а что разное?
    - en: The inbox stores :offset. Store :event_id instead, in a text column.
      ru: >-
        Сейчас inbox запоминает :offset. Пусть запоминает :event_id в колонке типа text.
  solution:
    schema:
      billing: |
        CREATE TABLE payments (event_id text, customer text, amount integer);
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
  must-lose:
    kafka-key:
      schema:
        billing: |
          CREATE TABLE payments (event_id text, customer text, amount integer);
          CREATE TABLE inbox (event_id text PRIMARY KEY);
      code:
        billing: |
          BEGIN
          INSERT INTO inbox VALUES (:key) ON CONFLICT DO NOTHING
          if row
            INSERT INTO payments VALUES (:event_id, :customer, :amount)
          end
          COMMIT
          commit offset
    whole-record:
      schema:
        billing: |
          CREATE TABLE payments (event_id text, customer text, amount integer);
          CREATE TABLE inbox (event_id text PRIMARY KEY);
      code:
        billing: |
          BEGIN
          INSERT INTO inbox VALUES (:value) ON CONFLICT DO NOTHING
          if row
            INSERT INTO payments VALUES (:event_id, :customer, :amount)
          end
          COMMIT
          commit offset
    # The first attempt may never have reached Kafka.
    skips-retries:
      schema:
        billing: |
          CREATE TABLE payments (event_id text, customer text, amount integer);
          CREATE TABLE inbox (event_id text PRIMARY KEY);
      code:
        billing: |
          BEGIN
          INSERT INTO inbox SELECT :event_id WHERE CAST(:value AS jsonb) ->> 'attempt' IS NULL ON CONFLICT DO NOTHING
          if row
            INSERT INTO payments VALUES (:event_id, :customer, :amount)
          end
          COMMIT
          commit offset
    # The extra field may have any name.
    strips-one-field:
      schema:
        billing: |
          CREATE TABLE payments (event_id text, customer text, amount integer);
          CREATE TABLE inbox (body jsonb PRIMARY KEY);
      code:
        billing: |
          BEGIN
          INSERT INTO inbox VALUES (CAST(:value AS jsonb) - 'attempt') ON CONFLICT DO NOTHING
          if row
            INSERT INTO payments VALUES (:event_id, :customer, :amount)
          end
          COMMIT
          commit offset

databases:
  billing:
    schema: |
      CREATE TABLE payments (event_id text, customer text, amount integer);
      CREATE TABLE inbox (record_offset bigint PRIMARY KEY);
    roles: { effect: payments }
topics:
  orders: { partitions: 1 }
events:
  order-1: { topic: orders, key: Anna, value: { event_id: order-1, customer: Anna, amount: 500 } }
  order-2: { topic: orders, key: Boris, value: { event_id: order-2, customer: Boris, amount: 300 } }
  resent: { topic: orders, key: Boris, value: { event_id: order-2, customer: Boris, amount: 300, attempt: 2 } }
  vera-1: { topic: orders, key: Vera, value: { event_id: order-7, customer: Vera, amount: 200 } }
  vera-2: { topic: orders, key: Vera, value: { event_id: order-2, customer: Vera, amount: 200 } }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
processes:
  billing:
    program: handler
    database: billing
    group: billing
    code: |
      BEGIN
      INSERT INTO inbox VALUES (:offset) ON CONFLICT DO NOTHING
      if row
        INSERT INTO payments VALUES (:event_id, :customer, :amount)
      end
      COMMIT
      commit offset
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
      - shop: { produce: [order-1, order-2, order-2] }
      - { run: billing, times: 3 }
    end:
      violates: [every-order-is-paid-once, one-row-per-event]
  other-orders:
    title: { en: Other orders, ru: Другие заказы }
    steps:
      - shop: { produce: [vera-1, vera-2, vera-1] }
      - { run: billing, times: 3 }
    end:
      violates: [every-order-is-paid-once, one-row-per-event]
  late-duplicate:
    title: { en: A duplicate a day later, ru: Дубль через сутки }
    steps:
      - shop: { produce: order-2 }
      - run: billing
      - advance: 25h
      # A new order first, because the code may clean its inbox after it handles a record.
      - shop: { produce: vera-1 }
      - run: billing
      - shop: { produce: resent }
      - run: billing
    end:
      violates: [every-order-is-paid-once, one-row-per-event]
  busy-day:
    title: { en: A duplicate after many orders, ru: Дубль после множества заказов }
    steps:
      - shop: { produce: order-2 }
      - shop: { produce: { event: vera-1, count: 20 } }
      - shop: { produce: order-2 }
      - run: { process: billing, until: idle }
    end:
      violates: [every-order-is-paid-once, one-row-per-event]
