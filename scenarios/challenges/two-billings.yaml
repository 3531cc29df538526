id: two-billings
title:
  en: Two instances of billing
  ru: Два инстанса billing
teaches:
  en: >-
    A SELECT does not see another transaction's uncommitted rows, so SELECT followed by INSERT is a check-then-act race.
    A unique key prevents it: the second INSERT waits, and then gets a conflict.
  ru: >-
    SELECT не видит чужих незакоммиченных строк, поэтому SELECT перед INSERT — это гонка check-then-act. От неё защищает
    уникальный ключ: второй INSERT подождёт и получит конфликт.

challenge:
  goal:
    en: >-
      This code survives any crash. But now two instances of billing get the same record at once. Make sure that every
      order is paid exactly once.
    ru: >-
      Этот код переживает любое падение. Но теперь одну и ту же запись одновременно получают два инстанса billing.
      Сделайте так, чтобы каждый заказ был оплачен ровно один раз.
  instances: 2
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
