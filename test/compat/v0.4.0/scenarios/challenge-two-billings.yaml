id: challenge-two-billings
title:
  en: Two copies of billing
  ru: Две копии billing
teaches:
  en: >-
    A SELECT does not see what another transaction has yet to commit. A unique key does: the second INSERT waits, and
    then loses.
  ru: >-
    SELECT не видит того, что другая транзакция ещё не закоммитила. А уникальный ключ видит: второй INSERT подождёт и
    проиграет.

challenge:
  goal:
    en: >-
      This code survives any crash. But now two copies of billing get the same record at once. Make every order be
      paid exactly once.
    ru: >-
      Этот код переживает любое падение. Но теперь одну и ту же запись одновременно получают две копии billing.
      Сделайте так, чтобы каждый заказ был оплачен ровно один раз.
  copies: 2
  hints:
    - en: >-
        Both copies run their SELECT before either commits. What does each of them see?
      ru: >-
        Обе копии выполняют SELECT раньше, чем любая из них сделает COMMIT. Что увидит каждая?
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
  vera-1: { topic: orders, value: { event_id: order-2, customer: Vera, amount: 200 } }
  vera-2: { topic: orders, value: { event_id: order-7, customer: Vera, amount: 200 } }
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
      - shop: { produce: vera-1 }
      - shop: { produce: vera-2 }
      - run: billing
      - run: billing
