id: build-it-all
title:
  en: From the request to the balance
  ru: От запроса до баланса
teaches:
  en: >-
    Each hop is delivered at least once and applied at most once. The endpoint recognizes a repeated request, the order
    and its event are stored together, and the consumer remembers the event in the transaction that changes the balance.
  ru: >-
    На каждом участке доставка идёт at-least-once, а эффект применяется один раз. Endpoint узнаёт повторный запрос, заказ
    и событие сохраняются вместе, а консьюмер запоминает событие в той же транзакции, в которой меняет баланс.

survives: [pauses, outages, replay, backlog]
challenge:
  goal:
    en: |-
      Write all three programs, and add tables; keep the given ones as tables, not views:
      - shop stores an order and responds with 2xx.
      - relay publishes it.
      - billing subtracts its amount from the balance exactly once.
      A client without a response gives up, or retries with the same event_id, even a day later. Ids arrive out of order.
      Records without a common key go to different partitions. Amounts are positive, and may exceed the balance.
      Every customer has an account.
    ru: |-
      Напишите три программы и добавьте таблицы; исходные не заменяйте на view:
      - shop сохраняет заказ и отвечает 2xx.
      - relay публикует его.
      - billing ровно один раз списывает сумму с баланса.
      Клиент без ответа сдаётся или повторяет запрос с тем же event_id, даже через сутки. Id идут не по порядку.
      Записи без общего ключа попадают в разные партиции. Суммы положительные и могут превышать баланс.
      Счёт есть у каждого клиента.
  outage: [orders, billing.accounts]
  backlog: { event_id: "order-${n}", amount: 1 }
  replay: { event_id: order-9 }
  runs-last: billing
  searches:
    two-customers: { max-faults: 0 }
    two-consumers: { instances: { billing: 2 } }
    concurrent-repeat: { instances: { shop: 2 }, runs-last: [relay, billing] }
    concurrent-orders: { instances: { shop: 2 }, max-faults: 0 }
    concurrent-orders-one-customer: { instances: { shop: 2 }, max-faults: 0 }
    two-partitions: { instances: { billing: 2 }, partitions: 2, max-faults: 0 }
    two-partitions-two-customers: { instances: { billing: 2 }, partitions: 2, max-faults: 0 }
  scripted: [many-orders]
  inputs:
    order:
      ids: event_id
      fields: { customer: [Anna, Boris], amount: [1, 200, 20000001] }
  compare: { table: shop.orders, columns: [event_id, customer, amount] }
  losses:
    order-stored-once:
      duplicated:
        en: ${event_id} is stored ${times}.
        ru: Заказ ${event_id} сохранён ${times}.
      missing:
        en: ${customer} was told that ${event_id} succeeded, but the shop never stored it.
        ru: Клиенту ответили, что заказ ${event_id} принят, но в магазине его нет.
  hints:
    - en: >-
        Work from left to right. shop needs a unique key to recognize a repeated request, and an outbox row in the same
        transaction as the order. It responds after COMMIT, also to a repeat.
      ru: >-
        Идите слева направо. В shop нужен уникальный ключ, чтобы узнать повторный запрос, и строка outbox в одной
        транзакции с заказом. Отвечайте после COMMIT, в том числе на повтор.
    - en: relay selects the unsent rows, sends each one, and only then marks that row as sent.
      ru: relay выбирает неотправленные строки, отправляет каждую и только потом помечает именно её.
    - en: >-
        An UPDATE has no key that could reject a duplicate. Give billing an inbox with a primary key, and insert into it
        in the transaction that updates the balance. Commit the offset last.
      ru: >-
        У UPDATE нет ключа, который отсеял бы дубль. Заведите в billing inbox с первичным ключом и пишите в него в той же
        транзакции, что меняет баланс. Offset коммитьте последним.
  solution:
    schema:
      shop: |
        CREATE TABLE orders (event_id text PRIMARY KEY, customer text, amount integer);
        CREATE TABLE outbox (event_id text PRIMARY KEY, customer text, amount integer);
      billing: |
        CREATE TABLE accounts (customer text PRIMARY KEY, balance integer);
        CREATE TABLE inbox (event_id text PRIMARY KEY);
    code:
      shop: |
        BEGIN
        INSERT INTO orders VALUES (:event_id, :customer, :amount) ON CONFLICT DO NOTHING
        if row
          INSERT INTO outbox VALUES (:event_id, :customer, :amount)
        end
        COMMIT
        respond 201
      relay: |
        SELECT event_id, customer, amount FROM outbox ORDER BY event_id
        for each row
          send
          DELETE FROM outbox WHERE event_id = :event_id
        end
      billing: |
        BEGIN
        INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
        if row
          UPDATE accounts SET balance = balance - :amount WHERE customer = :customer
        end
        COMMIT
        commit offset
  must-lose:
    null-balance:
      schema:
        shop: CREATE TABLE orders (event_id text PRIMARY KEY, customer text, amount integer, sent boolean)
      code:
        shop: |
          INSERT INTO orders VALUES (:event_id, :customer, :amount, false) ON CONFLICT DO NOTHING
          respond 201
        relay: |
          SELECT event_id, customer, amount FROM orders WHERE NOT sent
          for each row
            send
            UPDATE orders SET sent = true WHERE event_id = :event_id
          end
        billing: |
          UPDATE accounts SET balance = balance - :key WHERE customer = :customer
          commit offset
    serial-cursor:
      schema:
        shop: |
          CREATE TABLE orders (event_id text PRIMARY KEY, customer text, amount integer, seq bigserial);
          CREATE TABLE progress AS SELECT 0::bigint AS last_seq;
        billing: |
          CREATE TABLE accounts (customer text PRIMARY KEY, balance integer);
          CREATE TABLE inbox (event_id text PRIMARY KEY);
      code:
        shop: |
          INSERT INTO orders VALUES (:event_id, :customer, :amount) ON CONFLICT DO NOTHING
          respond 201
        relay: |
          SELECT event_id, customer, amount, seq FROM orders, progress WHERE seq > last_seq ORDER BY seq
          for each row
            send
            UPDATE progress SET last_seq = :seq
          end
        billing: |
          WITH new AS (INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING RETURNING 1)
          UPDATE accounts SET balance = balance - :amount FROM new WHERE customer = :customer
          commit offset
    # An order may cost more than the balance.
    needs-enough-balance:
      schema:
        shop: |
          CREATE TABLE orders (event_id text PRIMARY KEY, customer text, amount integer);
          CREATE TABLE outbox (event_id text PRIMARY KEY, customer text, amount integer, sent boolean NOT NULL DEFAULT false);
        billing: |
          CREATE TABLE accounts (customer text PRIMARY KEY, balance integer);
          CREATE TABLE inbox (event_id text PRIMARY KEY);
      code:
        shop: |
          BEGIN
          INSERT INTO orders VALUES (:event_id, :customer, :amount) ON CONFLICT DO NOTHING
          if row
            INSERT INTO outbox VALUES (:event_id, :customer, :amount)
          end
          COMMIT
          respond 201
        relay: |
          SELECT event_id, customer, amount FROM outbox WHERE NOT sent ORDER BY event_id
          for each row
            send to orders key :customer
            UPDATE outbox SET sent = true WHERE event_id = :event_id
          end
        billing: |
          BEGIN
          INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
          if row
            INSERT INTO accounts VALUES (:customer, 0) ON CONFLICT DO NOTHING
            UPDATE accounts SET balance = balance - :amount WHERE customer = :customer AND balance >= :amount
          end
          COMMIT
          commit offset
    # An id need not end with a number.
    id-as-number:
      schema:
        shop: |
          CREATE TABLE orders (event_id text PRIMARY KEY, customer text, amount integer);
          CREATE TABLE outbox (event_id text PRIMARY KEY, customer text, amount integer, sent boolean NOT NULL DEFAULT false);
        billing: |
          CREATE TABLE accounts (customer text PRIMARY KEY, balance integer);
          CREATE TABLE inbox (order_no bigint PRIMARY KEY);
      code:
        shop: |
          BEGIN
          INSERT INTO orders VALUES (:event_id, :customer, :amount) ON CONFLICT DO NOTHING
          if row
            INSERT INTO outbox VALUES (:event_id, :customer, :amount)
          end
          COMMIT
          respond 201
        relay: |
          SELECT event_id, customer, amount FROM outbox WHERE NOT sent ORDER BY event_id
          for each row
            send to orders key :customer
            UPDATE outbox SET sent = true WHERE event_id = :event_id
          end
        billing: |
          BEGIN
          INSERT INTO inbox VALUES (split_part(:event_id::text, '-', 2)::bigint) ON CONFLICT DO NOTHING
          if row
            INSERT INTO accounts VALUES (:customer, 0) ON CONFLICT DO NOTHING
            UPDATE accounts SET balance = balance - :amount WHERE customer = :customer
          end
          COMMIT
          commit offset

databases:
  shop:
    schema: |
      CREATE TABLE orders (event_id text, customer text, amount integer);
  billing:
    schema: |
      CREATE TABLE accounts (customer text PRIMARY KEY, balance integer);
    rows:
      accounts:
        - { customer: Anna, balance: 1000 }
        - { customer: Boris, balance: 1000 }
topics:
  orders: { partitions: 1 }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
processes:
  shop:
    program: endpoint
    database: shop
    code: |
      INSERT INTO orders VALUES (:event_id, :customer, :amount)
      respond 201
  relay:
    program: poller
    database: shop
    topic: orders
    code: |
      -- SELECT ...
  billing:
    program: handler
    database: billing
    group: billing
    code: |
      commit offset
invariants:
  - once-per-fact: { name: order-stored-once, table: shop.orders, fact: event_id, endpoint: shop }
  - name: never-overcharged
    when: always
    sql: >-
      SELECT customer FROM billing.accounts a
      WHERE balance < 1000 - (SELECT coalesce(sum(amount), 0) FROM shop.orders o WHERE o.customer = a.customer)
    message:
      en: A customer was charged more than the stored orders cost.
      ru: С клиента списали больше, чем стоят его сохранённые заказы.
  - name: every-order-is-charged
    when: eventually
    sql: >-
      SELECT o.customer FROM shop.orders o LEFT JOIN billing.accounts a ON a.customer = o.customer
      GROUP BY o.customer, a.balance HAVING (a.balance <= 1000 - sum(o.amount)) IS NOT TRUE
    message:
      en: An order is stored, but the final balance does not reflect its amount.
      ru: Заказ сохранён, но в итоговом балансе его сумма не учтена.
  - drained

define:
  boris-orders:
    - run: { process: shop, request: { event_id: order-2, customer: Boris, amount: 300 } }
      expect: { response: 2xx }
  deliver:
    - run: { process: relay, until: idle }
    - run: { process: billing, until: idle }

branches:
  main:
    title: { en: Boris, ru: Борис }
    steps:
      - do: boris-orders
      - do: deliver
    end:
      tables:
        shop.orders: [{ event_id: order-2, customer: Boris, amount: 300 }]
        billing.accounts: [{ customer: Anna }, { customer: Boris }]
      violates: [every-order-is-charged]
  repeated-request:
    title: { en: The client repeats a request, ru: Клиент повторяет запрос }
    steps:
      - run: { process: shop, request: { event_id: order-2, customer: Boris, amount: 300 } }
        fault: { respond: lost-reply }
      - do: boris-orders
      - do: deliver
    end:
      violates: [order-stored-once, every-order-is-charged]
  many-orders:
    title: { en: Equal orders and a late repeat, ru: Одинаковые заказы и поздний повтор }
    steps:
      - run: { process: shop, request: { event_id: order-7, customer: Anna, amount: 200 } }
        fault: { respond: lost-reply }
      - do: deliver
      - run: { process: shop, request: { event_id: order-5, customer: Anna, amount: 200 } }
        expect: { response: 2xx }
      - do: deliver
      - check:
          tables:
            shop.orders:
              - { event_id: order-7, customer: Anna, amount: 200 }
              - { event_id: order-5, customer: Anna, amount: 200 }
      - advance: 25h
      - do: boris-orders
      - do: deliver
      - run: { process: shop, request: { event_id: order-7, customer: Anna, amount: 200 } }
        expect: { response: 2xx }
      - do: deliver
      - advance: 25h
    end:
      violates: [order-stored-once, every-order-is-charged]
  two-orders:
    title: { en: Two orders, ru: Два заказа }
    steps:
      - run: { process: shop, request: { event_id: order-7, customer: Boris, amount: 200 } }
      - do: boris-orders
      - do: deliver
    end:
      violates: [every-order-is-charged]
  two-consumers:
    title: { en: Two consumers, ru: Два консьюмера }
    steps:
      - do: boris-orders
      - do: deliver
    end:
      violates: [every-order-is-charged]
  concurrent-repeat:
    title: { en: A repeat reaches another instance, ru: Повтор попадает в другой инстанс }
    steps:
      - do: boris-orders
      - do: boris-orders
      - do: deliver
    end:
      violates: [order-stored-once, every-order-is-charged]
  concurrent-orders:
    title: { en: Two orders at once, ru: Два заказа одновременно }
    steps:
      - run: { process: shop, request: { event_id: order-1, customer: Anna, amount: 500 } }
      - do: boris-orders
      - do: deliver
    end:
      violates: [every-order-is-charged]
  two-partitions:
    title: { en: One customer in two partitions, ru: Один клиент в двух партициях }
    steps:
      - run: { process: shop, request: { event_id: order-7, customer: Boris, amount: 200 } }
      - do: boris-orders
      - do: deliver
    end:
      violates: [every-order-is-charged]
  two-customers:
    title: { en: Orders of two customers, ru: Заказы двух клиентов }
    steps:
      - run: { process: shop, request: { event_id: order-1, customer: Anna, amount: 500 } }
      # The id of the last order lies between those that the relay may be sending.
      - run: { process: shop, request: { event_id: order-3, customer: Anna, amount: 100 } }
      - do: boris-orders
      - do: deliver
    end:
      violates: [every-order-is-charged]
  concurrent-orders-one-customer:
    title: { en: Two orders of one customer at once, ru: Два заказа одного клиента одновременно }
    steps:
      - run: { process: shop, request: { event_id: order-7, customer: Boris, amount: 200 } }
      - do: boris-orders
      - do: deliver
    end:
      violates: [every-order-is-charged]
  two-partitions-two-customers:
    title: { en: Two customers in two partitions, ru: Два клиента в двух партициях }
    steps:
      - run: { process: shop, request: { event_id: order-1, customer: Anna, amount: 500 } }
      - do: boris-orders
      - do: deliver
    end:
      violates: [every-order-is-charged]
