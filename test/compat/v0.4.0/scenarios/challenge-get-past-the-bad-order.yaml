id: challenge-get-past-the-bad-order
title:
  en: Get past the bad order
  ru: Пройдите мимо битого заказа
teaches:
  en: >-
    Put aside only what can never succeed, and store it before you commit the offset. Any other error passes, so try
    again.
  ru: >-
    Откладывайте только то, что не получится никогда, и сохраняйте это до коммита offset. Остальные ошибки проходят,
    поэтому повторяйте.

challenge:
  goal:
    en: >-
      Boris's order has no amount. billing tries it for ever, and any later order would wait. Keep such an order, whole, in
      bad_orders, and let every good order be paid exactly once. Two new things help: the lines after "on bad data", at the end of the code, run
      if PostgreSQL refuses a value, and :value is the whole record.
    ru: >-
      В заказе Бориса нет суммы. billing будет пробовать его бесконечно, а все следующие заказы — ждать. Сохраняйте такие
      заказы целиком в bad_orders, а каждый хороший пусть будет оплачен ровно один раз. Помогут две новые вещи: строки после
      «on bad data» в конце кода выполняются, если PostgreSQL отверг значение, а :value — это вся запись целиком.
  hints:
    - en: >-
        Leave the code as it is, and add the line "on bad data" at its end.
      ru: >-
        Не трогайте готовый код, а в его конец добавьте строку «on bad data».
    - en: >-
        Below it, store the record: INSERT INTO bad_orders VALUES (:event_id, :value). Then commit the offset.
      ru: >-
        Под ней сохраните запись: INSERT INTO bad_orders VALUES (:event_id, :value). Потом закоммитьте offset.
    - en: >-
        The bad record can come twice too, so its INSERT needs ON CONFLICT DO NOTHING.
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
  vera-1: { topic: orders, value: { event_id: order-2, customer: Vera, amount: 200 } }
  vera-2: { topic: orders, value: { event_id: order-7, customer: Vera, amount: 200 } }
  vera-3: { topic: orders, value: { event_id: order-5, customer: Vera, amount: null } }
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
  - once-per-fact:
      name: every-order-is-paid-once
      table: billing.payments
      fact: [event_id, customer, amount]
      topic: orders
  - one-row-per-event
  - no-lost-event
  - name: no-empty-payment
    sql: SELECT event_id FROM payments WHERE amount <= 0
    message: { en: An order is paid with nothing., ru: Заказ оплачен нулевой суммой. }
  - name: bad-order-is-kept-whole
    sql: SELECT event_id FROM bad_orders WHERE value IS NULL OR value NOT LIKE '%"customer"%'
    message:
      en: bad_orders does not hold the whole record, so nobody can mend the order later.
      ru: В bad_orders лежит не вся запись, и заказ потом не получится исправить.
  - drained

branches:
  main:
    title: { en: Anna and Boris, ru: Анна и Борис }
    steps:
      - shop: { produce: order-1 }
      - shop: { produce: order-2 }
      - run: billing
      - run: billing
    end:
      violates: [drained]
  other-orders:
    title: { en: Other orders, ru: Другие заказы }
    steps:
      - shop: { produce: vera-1 }
      - shop: { produce: vera-2 }
      - shop: { produce: vera-3 }
      - run: billing
      - run: billing
      - run: billing
    end:
      violates: [drained]
