id: charge-the-card-once
title:
  en: Charge the card once
  ru: Спишите деньги один раз
teaches:
  en: >-
    No transaction covers a call to another service. Repeat the call until you have stored its success, and send the same
    idempotency key on every attempt. Deduplicate by the order, because one order can arrive in several events.
  ru: >-
    Вызов другого сервиса в транзакцию не завернуть. Повторяйте его, пока не сохраните успешный результат, и во всех
    попытках передавайте один ключ идемпотентности. Дубли ищите по заказу: один заказ может прийти в разных событиях.

survives: all
challenge:
  goal:
    en: >-
      Give every order exactly one charge and one row in payments. Boris was charged twice. shop may resend an order
      with a new event_id. Amounts are positive. With "effect charge key :name", the provider charges only once for each
      value of :name.
    ru: >-
      Сделайте так, чтобы на каждый заказ было ровно одно списание и одна строка в payments. С Бориса списали деньги
      дважды. shop может повторить заказ с новым event_id. Суммы положительные. С «effect charge key :name» сервис
      списывает деньги только один раз на каждое значение :name.
  backlog: { event_id: "event-${n}", order_id: "order-${n}" }
  searches:
    resend: { instances: { billing: 2 }, partitions: 2 }
    other-orders: { instances: { billing: 2 }, partitions: 2, max-faults: 0 }
    two-customers: { instances: { billing: 2 }, partitions: 2, max-faults: 0 }
  scripted: [late-resend, provider-down]
  inputs:
    order:
      ids: [event_id, order_id]
      fields: { customer: [Anna, Boris, Vera], amount: [1, 200, 20000001] }
    resend: { of: order, up-to: 2, ids: event_id }
  losses:
    every-order-is-charged-once:
      duplicated:
        en: ${customer}'s card was charged ${times} for ${order_id}.
        ru: За ${order_id} (${customer}) деньги списали ${times}.
      missing:
        en: ${customer}'s card was never charged for ${order_id}.
        ru: За ${order_id} (${customer}) деньги так и не списали.
    every-payment-is-stored-once:
      duplicated:
        en: payments has more than one row for ${customer}'s ${order_id}.
        ru: В payments несколько строк для ${order_id} (${customer}).
      missing:
        en: payments has no row for ${customer}'s ${order_id}.
        ru: В payments нет строки для ${order_id} (${customer}).
      wrong:
        en: The payment for ${order_id} does not match what ${customer} ordered.
        ru: Платёж за ${order_id} (${customer}) не совпадает с заказом.
    drained:
      stuck:
        en: billing never gets past ${customer}'s ${order_id}.
        ru: billing застрял на заказе ${order_id} (${customer}).
  hints:
    - en: A rollback removes the inbox row, but not the charge. Who can recognize the second call as a repeat?
      ru: Rollback отменяет строку в inbox, но не списание. Кто может понять, что второй вызов — это повтор?
    - en: Give the call an idempotency key. Which field is the same in every attempt and in every event of one order?
      ru: Передайте в вызов ключ идемпотентности. Какое поле одинаково во всех попытках и во всех событиях одного заказа?
    - en: Use :order_id both as the key and in inbox.
      ru: Используйте :order_id и как ключ, и в inbox.
  solution:
    schema:
      billing:
    code:
      billing: |
        BEGIN
        INSERT INTO inbox VALUES (:order_id) ON CONFLICT DO NOTHING
        if row
          effect charge key :order_id
          INSERT INTO payments VALUES (:order_id, :customer, :amount)
        end
        COMMIT
        commit offset
  must-lose:
    event-id-everywhere:
      code:
        billing: |
          BEGIN
          INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
          if row
            effect charge key :event_id
            INSERT INTO payments VALUES (:order_id, :customer, :amount)
          end
          COMMIT
          commit offset
    error-is-ignored:
      code:
        billing: |
          BEGIN
          INSERT INTO inbox VALUES (:order_id) ON CONFLICT DO NOTHING
          if row
            effect charge key :order_id
            INSERT INTO payments VALUES (:order_id, :customer, :amount)
          end
          COMMIT
          commit offset
          on any error
    # Another order of the customer may arrive before the resent one.
    last-order-of-customer:
      schema:
        billing: |
          CREATE TABLE payments (order_id text, customer text, amount integer);
          CREATE TABLE inbox (id text PRIMARY KEY);
          CREATE TABLE last_orders (customer text PRIMARY KEY, order_id text);
      code:
        billing: |
          BEGIN
          INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
          if row
            INSERT INTO last_orders VALUES (:customer, :order_id) ON CONFLICT (customer) DO UPDATE SET order_id = EXCLUDED.order_id WHERE last_orders.order_id <> EXCLUDED.order_id
            if row
              effect charge key :order_id
              INSERT INTO payments VALUES (:order_id, :customer, :amount)
            end
          end
          COMMIT
          commit offset

databases:
  billing:
    schema: |
      CREATE TABLE payments (order_id text, customer text, amount integer);
      CREATE TABLE inbox (id text PRIMARY KEY);
topics:
  orders: { partitions: 1 }
events:
  event-1: { topic: orders, value: { event_id: event-1, order_id: order-2, customer: Boris, amount: 300 } }
  event-2: { topic: orders, value: { event_id: event-2, order_id: order-2, customer: Boris, amount: 300 } }
  event-5: { topic: orders, value: { event_id: event-5, order_id: order-7, customer: Vera, amount: 200 } }
  event-4: { topic: orders, value: { event_id: event-4, order_id: order-3, customer: Vera, amount: 200 } }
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
        effect charge
        INSERT INTO payments VALUES (:order_id, :customer, :amount)
      end
      COMMIT
      commit offset
invariants:
  - once-per-fact: { name: every-order-is-charged-once, effect: charge, fact: order_id, topic: orders }
  - copy-matches-source:
      name: every-payment-is-stored-once
      copy: billing.payments
      topic: orders
      key: order_id
      columns: [customer, amount]
  - drained

branches:
  main:
    title: { en: Boris, ru: Борис }
    steps:
      - shop: { produce: event-1 }
      - run: billing
  resend:
    title: { en: The order is sent again, ru: Заказ отправлен повторно }
    steps:
      - shop: { produce: [event-1, event-2] }
      - { run: billing, times: 2 }
    end:
      violates: [every-order-is-charged-once, every-payment-is-stored-once]
  other-orders:
    title: { en: Other orders, ru: Другие заказы }
    steps:
      - shop: { produce: [event-5, event-4] }
      - { run: billing, times: 2 }
  two-customers:
    title: { en: Two customers, ru: Два клиента }
    steps:
      - shop: { produce: [event-5, event-1] }
      - { run: billing, times: 2 }
  late-resend:
    title: { en: The order is sent again a day later, ru: Повтор заказа через сутки }
    steps:
      - shop: { produce: event-1 }
      - run: billing
      - advance: 25h
      # A new order first, because the code may clean its inbox after it handles a record.
      - shop: { produce: event-5 }
      - run: billing
      - shop: { produce: event-2 }
      - run: billing
      - shop: { produce: event-1 }
      - run: billing
    end:
      violates: [every-order-is-charged-once, every-payment-is-stored-once]
  provider-down:
    title: { en: The provider is down, ru: Платёжный сервис недоступен }
    steps:
      - shop: { produce: event-1 }
      - { run: billing, fault: { effect: lost-request } }
      - { run: billing, fault: { effect: lost-request } }
      - { run: billing, fault: { effect: lost-request } }
      - { run: billing, fault: { effect: lost-request } }
      - { run: billing, fault: { effect: lost-request } }
      # If the code has skipped the failed order, this one commits an offset past it.
      - shop: { produce: event-5 }
      - { run: billing, times: 2 }
