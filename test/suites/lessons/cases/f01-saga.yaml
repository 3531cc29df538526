id: f01-saga
title:
  en: A saga with a compensation
  ru: Сага с компенсацией
teaches:
  en: A compensation is delivered at least once too, so it needs an inbox like any other step.
  ru: Компенсация тоже доставляется at-least-once, поэтому inbox нужен ей так же, как остальным шагам.

databases:
  stock:
    schema: |
      CREATE TABLE items (sku text PRIMARY KEY, reserved int);
      CREATE TABLE inbox (event_id text PRIMARY KEY);
    rows: { items: [[book, 0]] }
  pay:
    schema: CREATE TABLE accounts (customer text PRIMARY KEY, balance int)
    rows: { accounts: [[anna, 100]] }
topics:
  placed: { partitions: 1 }
  reserved: { partitions: 1 }
  failed: { partitions: 1 }
events:
  o1: { topic: placed, key: o1, value: { event_id: o1, sku: book, qty: 2, customer: anna, amount: 500 } }
groups:
  reserve: { topic: placed, reset: earliest }
  charge: { topic: reserved, reset: earliest }
  release: { topic: failed, reset: earliest }
processes:
  reserve:
    program: handler
    database: stock
    group: reserve
    topic: reserved
    code: |
      BEGIN
      INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
      if row
        UPDATE items SET reserved = reserved + :qty WHERE sku = :sku
      end
      COMMIT
      send
      commit offset
  charge:
    program: handler
    database: pay
    group: charge
    topic: failed
    code: |
      UPDATE accounts SET balance = balance - :amount WHERE customer = :customer AND balance >= :amount
      if no row
        send
      end
      commit offset
  release:
    program: handler
    database: stock
    group: release
    code: |
      UPDATE items SET reserved = reserved - :qty WHERE sku = :sku
      commit offset
invariants:
  - name: compensated
    database: stock
    sql: SELECT * FROM items WHERE reserved <> 0
    message: { en: The reservation did not return to zero., ru: Резерв не вернулся к нулю. }
steps:
  - shop: { produce: o1 }
  - run: reserve
  - run: charge
branches:
  clean:
    steps:
      - run: release
  twice:
    steps:
      - run: release
        fault: { commit-offset: crash-before }
      - restart: release
      - run: release
    end: { violates: [compensated] }
