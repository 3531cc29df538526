id: get-past-the-bad-order
title:
  en: Get past the bad order
  ru: Обойдите битый заказ
teaches:
  en: >-
    bad_orders is a dead-letter queue. Use it only for poison messages, which can never succeed, and store them before
    you commit the offset. The other errors here are transient, so retry them.
  ru: >-
    Таблица bad_orders — это DLQ (dead-letter queue). Откладывайте туда только записи, которые не обработать никогда
    (poison message), и делайте это до коммита offset. Остальные ошибки здесь временные: их нужно ретраить.

survives: [pauses, outages, replay, backlog]
challenge:
  goal:
    en: >-
      Save the full record (:value) of each invalid order in bad_orders, and make sure that every valid order is paid
      exactly once. An order is invalid if its amount is missing or does not fit an integer column; valid amounts are
      positive. Boris's order has no amount, so billing retries it forever. Every order has an id, and ids can arrive
      out of order. Lines after "on bad data", at the end of the code, run if PostgreSQL rejects a value.
    ru: >-
      Сохраняйте некорректные заказы целиком (:value) в bad_orders, а остальные оплачивайте ровно один раз. Заказ
      некорректен, если суммы нет или она не помещается в integer; корректные суммы положительные. В заказе Бориса нет
      суммы, и billing ретраит его бесконечно. Id есть у каждого заказа и могут идти не по порядку. Строки после «on bad
      data» в конце кода выполняются, если PostgreSQL отклонил значение.
  outage: billing.payments
  backlog: { event_id: "order-${n}" }
  scripted: [late-duplicate, other-bad-orders]
  inputs:
    order:
      ids: event_id
      fields: { customer: [Anna, Boris], amount: [1, 200, 2147483647] }
    invalid-order:
      ids: event_id
      fields: { customer: [Anna, Boris], amount: [null, "", 300 rub, 10.5, 2147483648, 99999999999, true] }
      optional: amount
    similar-order: { of: invalid-order, ids: event_id }
  compare:
    - { table: billing.payments, columns: [event_id, customer, amount] }
    - { table: billing.bad_orders, columns: event_id }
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
    no-lost-event:
      missing:
        en: ${customer}'s ${event_id} is neither paid nor saved in bad_orders.
        ru: Заказ ${event_id} (${customer}) не оплачен и не сохранён в bad_orders.
    drained:
      stuck:
        en: billing never gets past ${customer}'s ${event_id}.
        ru: billing застрял на заказе ${event_id} (${customer}).
  hints:
    - en: >-
        Leave the code as it is, and add the line "on bad data" at its end.
      ru: >-
        Не трогайте готовый код, а в его конец добавьте строку «on bad data».
    - en: >-
        Below it, store the record: INSERT INTO bad_orders VALUES (:event_id, :value). Then commit the offset.
      ru: >-
        Под ней сохраните запись: INSERT INTO bad_orders VALUES (:event_id, :value). Потом закоммитьте offset.
    - en: The bad record can arrive twice too, so its INSERT needs ON CONFLICT DO NOTHING.
      ru: >-
        Битая запись тоже может прийти дважды, поэтому её INSERT нужен ON CONFLICT DO NOTHING.
  solution:
    code:
      billing: |
        BEGIN
        INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
        if row
          INSERT INTO payments VALUES (:event_id, :customer, :amount)
        end
        COMMIT
        commit offset

        on bad data
          INSERT INTO bad_orders VALUES (:event_id, :value) ON CONFLICT DO NOTHING
          commit offset
  must-lose:
    every-order-set-aside:
      code:
        billing: |
          INSERT INTO bad_orders VALUES (:event_id, :value) ON CONFLICT DO NOTHING
          BEGIN
          INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
          if row
            INSERT INTO payments VALUES (:event_id, :customer, :amount)
          end
          COMMIT
          commit offset
          on bad data
            commit offset
    # An amount may be invalid without being missing.
    checks-only-for-null:
      code:
        billing: |
          BEGIN
          INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
          if row
            SELECT 1 WHERE :amount IS NULL
            if row
              INSERT INTO bad_orders VALUES (:event_id, :value)
            else
              INSERT INTO payments VALUES (:event_id, :customer, :amount)
            end
          end
          COMMIT
          commit offset
    # An amount may also be too large.
    lists-two-errors:
      code:
        billing: |
          BEGIN
          INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
          if row
            INSERT INTO payments VALUES (:event_id, :customer, :amount)
          end
          COMMIT
          commit offset
          on error 23502, 22P02
            INSERT INTO bad_orders VALUES (COALESCE(substring(:value::text, '"event_id" *: *"([^"]*)"'), md5(:value::text)), :value) ON CONFLICT DO NOTHING
            commit offset
    # Two invalid orders may differ only in their ids.
    deduplicates-by-content:
      code:
        billing: |
          BEGIN
          INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
          if row
            INSERT INTO payments VALUES (:event_id, :customer, :amount)
          end
          COMMIT
          commit offset
          on bad data
            SELECT 1 FROM bad_orders WHERE value::jsonb - 'event_id' = :value::jsonb - 'event_id'
            if no row
              INSERT INTO bad_orders VALUES (:event_id, :value) ON CONFLICT DO NOTHING
            end
            commit offset
    # The saved text is not the record that arrived.
    rebuilds-the-record:
      code:
        billing: |
          BEGIN
          INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
          if row
            INSERT INTO payments VALUES (:event_id, :customer, :amount)
          end
          COMMIT
          commit offset
          on bad data
            INSERT INTO bad_orders VALUES (COALESCE(substring(:value::text, '"event_id" *: *"([^"]*)"'), md5(:value::text)), format('{"event_id":"%s","customer":"%s","amount":null}', :event_id::text, :customer::text)) ON CONFLICT DO NOTHING
            commit offset

databases:
  billing:
    schema: |
      CREATE TABLE payments (event_id text, customer text, amount integer NOT NULL);
      CREATE TABLE inbox (event_id text PRIMARY KEY);
      CREATE TABLE bad_orders (event_id text PRIMARY KEY, value text);
    roles: { effect: [payments, bad_orders] }
topics:
  orders: { partitions: 1 }
events:
  order-1: { topic: orders, value: { event_id: order-1, customer: Anna, amount: 500 } }
  order-2: { topic: orders, value: { event_id: order-2, customer: Boris, amount: null } }
  vera-1: { topic: orders, value: { event_id: order-7, customer: Vera, amount: 200 } }
  vera-2: { topic: orders, value: { event_id: order-2, customer: Vera, amount: 200 } }
  vera-3: { topic: orders, value: { event_id: order-5, customer: Vera, amount: null } }
  with-unit: { topic: orders, value: { event_id: order-8, customer: Gleb, amount: 300 rub, note: gift } }
  too-large: { topic: orders, value: { event_id: order-9, customer: Gleb, amount: 99999999999 } }
  large: { topic: orders, value: { event_id: web-a7f, customer: Gleb, amount: 2000000 } }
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
      COMMIT
      commit offset
invariants:
  - one-row-per-event
  - no-lost-event
  - name: no-empty-payment
    when: always
    sql: SELECT event_id FROM payments WHERE amount <= 0
    message:
      en: An order was paid with a zero or negative amount.
      ru: Заказ оплачен нулевой или отрицательной суммой.
  - name: bad-order-is-kept-whole
    when: eventually
    sql: >-
      SELECT event_id FROM bad_orders
      WHERE NOT replace(coalesce(value, ''), ' ', '')
      LIKE ALL (ARRAY['%"event_id":"' || event_id || '"%', '%"customer":"%', '%}%'])
    message:
      en: bad_orders does not contain the full record, so nobody can fix the order later.
      ru: В bad_orders лежит не вся запись, и заказ потом не получится исправить.
  - name: only-bad-orders-are-set-aside
    when: eventually
    sql: SELECT event_id FROM bad_orders WHERE event_id IN (SELECT event_id FROM payments)
    message:
      en: A paid order is also in bad_orders, which is only for orders that cannot be paid.
      ru: Оплаченный заказ попал ещё и в bad_orders, хотя там место только тем, которые оплатить нельзя.
  - drained

branches:
  main:
    title: { en: Anna and Boris, ru: Анна и Борис }
    # This excuses only an order without an amount, so the branch with other invalid amounts cannot use it.
    invariants: &paid-once
      - once-per-fact:
          name: every-order-is-paid-once
          table: billing.payments
          fact: [event_id, customer, amount]
          topic: orders
    steps:
      - shop: { produce: [order-1, order-2] }
      - { run: billing, times: 2 }
    end:
      violates: [drained]
  other-orders:
    title: { en: Other orders, ru: Другие заказы }
    invariants: *paid-once
    steps:
      - shop: { produce: [vera-1, vera-2, vera-3] }
      - { run: billing, times: 3 }
    end:
      violates: [drained]
  late-duplicate:
    title: { en: A duplicate a day later, ru: Дубль через сутки }
    invariants: *paid-once
    steps:
      - shop: { produce: order-1 }
      - run: billing
      - advance: 25h
      # A new order first, because the code may clean its inbox after it handles a record.
      - shop: { produce: vera-1 }
      - run: billing
      - shop: { produce: order-1 }
      - run: billing
  other-bad-orders:
    title: { en: Other invalid amounts, ru: Другие некорректные суммы }
    invariants:
      - name: bad-order-is-kept-unchanged
        when: eventually
        sql: SELECT event_id FROM bad_orders WHERE event_id = 'order-8' AND NOT value LIKE ALL (ARRAY['%300 rub%', '%gift%'])
        message:
          en: bad_orders does not contain the record as it arrived, so nobody can fix the order later.
          ru: В bad_orders запись лежит не в том виде, в каком пришла, и заказ потом не получится исправить.
    steps:
      - shop: { produce: [large, with-unit, too-large] }
      - { run: billing, times: 3 }
    end:
      tables: { billing.payments: [[web-a7f, Gleb, 2000000]] }
      violates: [drained]
