id: be-the-scheduler
title:
  en: Be the scheduler
  ru: Вы — планировщик
teaches:
  en: >-
    Both instances ran their SELECT before either committed, so both found no payment. This is a check-then-act race.
    The row lock of the UPDATE comes after the check, so it only delays the second charge.
  ru: >-
    Оба инстанса выполнили SELECT до чужого COMMIT, и оба не нашли платёж. Это гонка check-then-act. UPDATE блокирует
    строку уже после проверки, поэтому лишь откладывает второе списание.

challenge:
  goal:
    en: >-
      Choose whose line runs next, and make Boris pay twice. Two instances of billing each hold a copy of his order.
    ru: >-
      Выбирайте, чью строку выполнить, и заставьте Бориса заплатить дважды. Его заказ попал сразу к двум инстансам
      billing.
  break: boris-pays-once
  interleave: billing
  hints:
    - en: When does one instance's payment become visible to the other?
      ru: Когда платёж одного инстанса становится виден другому?
    - en: Let both run the SELECT before either commits. Then commit both.
      ru: Пусть оба выполнят SELECT до первого COMMIT. Потом доведите обоих до COMMIT.
  solution:
    schedule:
      [billing-1, billing-1, billing-2, billing-2, billing-1, billing-1, billing-1, billing-2, billing-2, billing-2]
  must-win:
    waits-for-the-lock:
      schedule:
        [billing-2, billing-2, billing-2, billing-2, billing-1, billing-1, billing-1, billing-1, billing-2, billing-1]
  must-lose:
    checks-after-the-commit:
      schedule:
        [billing-2, billing-1, billing-1, billing-1, billing-1, billing-1, billing-2, billing-2, billing-2, billing-1]

databases:
  billing:
    schema: |
      CREATE TABLE payments (event_id text, amount integer);
      CREATE TABLE accounts (customer text PRIMARY KEY, balance integer);
      INSERT INTO accounts VALUES ('Boris', 1000);
    roles: { effect: payments }
topics:
  orders: { partitions: 1 }
events:
  order-2: { topic: orders, value: { event_id: order-2, customer: Boris, amount: 300 } }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
processes:
  billing:
    program: handler
    instances: 2
    database: billing
    group: billing
    code: |
      BEGIN
      SELECT 1 FROM payments WHERE event_id = :event_id
      if no row
        INSERT INTO payments VALUES (:event_id, :amount)
        UPDATE accounts SET balance = balance - :amount
          WHERE customer = :customer
      end
      COMMIT
      commit offset
invariants:
  - name: boris-pays-once
    when: always
    sql: SELECT event_id, count(*) AS payments FROM payments GROUP BY event_id HAVING count(*) > 1
    message: { en: Boris paid more than once., ru: Борис заплатил больше одного раза. }

steps:
  - shop: { produce: order-2 }
  - run: billing-1
  - run: billing-2
