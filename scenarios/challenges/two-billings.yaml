id: two-billings
title:
  en: Two instances of billing
  ru: Два инстанса billing
teaches:
  en: >-
    A SELECT does not see another transaction's uncommitted rows, so an unprotected SELECT followed by INSERT is a
    check-then-act race. Any fix has to let only one instance at a time decide whether an event is new.
  ru: >-
    SELECT не видит чужих незакоммиченных строк, поэтому SELECT перед INSERT без защиты — это гонка check-then-act.
    Решать, новое ли это событие, инстансы должны по очереди.

survives: all
challenge:
  goal:
    en: >-
      Make sure that every order is paid exactly once. This code survives any crash, but now two instances of billing
      get the same record at once. Ids can arrive out of order. Every order has a customer and a positive amount.
    ru: >-
      Сделайте так, чтобы каждый заказ был оплачен ровно один раз. Этот код переживает любое падение, но теперь одну и
      ту же запись одновременно получают два инстанса billing. Id могут идти не по порядку. У каждого заказа есть клиент
      и положительная сумма.
  backlog: { event_id: "order-${n}" }
  instances: 2
  searches:
    two-customers: { max-faults: 0 }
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
    - en: Both instances run their SELECT before either commits. What does each of them see?
      ru: Оба инстанса выполняют SELECT раньше, чем любой из них сделает COMMIT. Что увидит каждый?
    - en: >-
        Let PostgreSQL decide who is first. Give inbox a PRIMARY KEY.
      ru: >-
        Пусть PostgreSQL сам решит, кто первый. Добавьте в inbox PRIMARY KEY.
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
    offset-first:
      schema:
        billing: |
          CREATE TABLE payments (event_id text, customer text, amount integer);
          CREATE TABLE inbox (event_id text PRIMARY KEY);
      code:
        billing: |
          commit offset
          BEGIN
          INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
          if row
            INSERT INTO payments VALUES (:event_id, :customer, :amount)
          end
          COMMIT
    offset-before-the-marker:
      schema:
        billing: |
          CREATE TABLE payments (event_id text, customer text, amount integer);
          CREATE TABLE inbox (event_id text PRIMARY KEY);
      code:
        billing: |
          BEGIN
          commit offset
          INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
          if row
            INSERT INTO payments VALUES (:event_id, :customer, :amount)
          end
          COMMIT
    offset-before-the-payment:
      schema:
        billing: |
          CREATE TABLE payments (event_id text, customer text, amount integer);
          CREATE TABLE inbox (event_id text PRIMARY KEY);
      code:
        billing: |
          BEGIN
          INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
          commit offset
          if row
            INSERT INTO payments VALUES (:event_id, :customer, :amount)
          end
          COMMIT
    offset-before-commit:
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
          commit offset
          COMMIT
    error-ignored:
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
          on any error
    error-commits-the-offset:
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
          on any error
            commit offset
    # An error skips the unlock, so the other instance waits until this one restarts.
    session-lock:
      code:
        billing: |
          SELECT pg_advisory_lock(hashtext(:event_id))
          BEGIN
          SELECT 1 FROM inbox WHERE event_id = :event_id
          if no row
            INSERT INTO inbox VALUES (:event_id)
            INSERT INTO payments VALUES (:event_id, :customer, :amount)
          end
          COMMIT
          SELECT pg_advisory_unlock(hashtext(:event_id))
          commit offset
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
      CREATE TABLE inbox (event_id text);
    roles: { effect: payments }
topics:
  orders: { partitions: 1 }
events:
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
      SELECT 1 FROM inbox WHERE event_id = :event_id
      if no row
        INSERT INTO inbox VALUES (:event_id)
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
    title: { en: Boris, ru: Борис }
    steps:
      - shop: { produce: order-2 }
      - run: billing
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
  two-customers:
    title: { en: Two customers, ru: Два клиента }
    steps:
      - shop: { produce: [vera-1, order-2] }
      - { run: billing, times: 2 }
