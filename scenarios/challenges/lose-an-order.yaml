id: lose-an-order
title:
  en: Lose an order
  ru: Потеряйте заказ
teaches:
  en: >-
    No transaction covers both PostgreSQL and Kafka. A failure between the two writes leaves only one of them done. This
    is the dual write problem.
  ru: >-
    Общей транзакции у PostgreSQL и Kafka нет. Любой сбой между двумя записями оставит только одну из них. Это проблема
    двойной записи (dual write).

challenge:
  goal:
    en: >-
      Make the shop accept an order that billing never receives. billing is now correct, but shop writes to its database
      and then to Kafka.
    ru: >-
      Сделайте так, чтобы магазин принял заказ, о котором billing никогда не узнает. Теперь billing написан верно, но
      shop пишет сначала в свою базу, а потом в Kafka.
  break: every-order-is-paid
  hints:
    - en: "Faults in billing will not help: Kafka redelivers the record. Look at shop's two writes."
      ru: >-
        Сбои в billing не помогут: он получит запись снова. Посмотрите на две записи, которые делает shop.
    - en: Let shop's COMMIT succeed, and make the next operation fail.
      ru: >-
        Пусть COMMIT в shop пройдёт, а то, что идёт за ним, — нет.
  solution:
    moves:
      - { step: 1, operation: produce, fault: crash-before }

databases:
  shop:
    schema: |
      CREATE TABLE orders (event_id text PRIMARY KEY, customer text, amount integer);
  billing:
    schema: |
      CREATE TABLE payments (event_id text, customer text, amount integer);
      CREATE TABLE inbox (event_id text PRIMARY KEY);
    roles: { effect: payments }
topics:
  orders: { partitions: 1 }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
processes:
  shop:
    program: endpoint
    database: shop
    topic: orders
    code: |
      BEGIN
      INSERT INTO orders VALUES (:event_id, :customer, :amount)
      COMMIT
      send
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
      COMMIT
      commit offset
invariants:
  - copy-matches-source:
      name: every-order-is-paid
      copy: billing.payments
      source: shop.orders
      key: event_id
  - one-row-per-event
  - drained

steps:
  - run: { process: shop, request: { event_id: order-2, customer: Boris, amount: 300 } }
  - run: billing
