id: hide-annas-order
title:
  en: Hide Anna's order
  ru: Спрячьте заказ Анны
teaches:
  en: >-
    page read the list before the projection committed, and checked the version after it. The check was true, but for a
    newer list. For read-your-writes consistency, check the version first, or read both in one statement.
  ru: >-
    page прочитал список до коммита проекции, а версию проверил после. Проверка прошла, но относилась уже к новому
    списку. Чтобы получить read-your-writes, сначала проверяйте версию или читайте её и список одним запросом.

challenge:
  goal:
    en: >-
      Choose whose line runs next, and make page show Anna a list without order-42. She has just placed it and opens "My
      orders". If the projection has not reached the version of her write, page adds the order itself.
    ru: >-
      Выбирайте, чью строку выполнить, и добейтесь, чтобы Анна увидела список без order-42. Она только что оформила его
      и открывает «Мои заказы». Если проекция ещё не дошла до версии её заказа, page сам добавит его в список.
  break: anna-sees-her-order
  interleave: [projection, page]
  hints:
    - en: page runs two queries. Do they always see the same state of the database?
      ru: page делает два запроса. Всегда ли они видят одно и то же состояние базы?
    - en: Let page read the list, then run projection through its COMMIT, and only then let page check the version.
      ru: Пусть page прочитает список. Доведите projection до COMMIT и только потом дайте page проверить версию.
  solution:
    schedule: [page, projection, projection, projection, projection, page, page]
  must-win:
    reads-before-the-commit:
      schedule: [projection, projection, projection, page, projection, projection, page, page]
  must-lose:
    page-first:
      schedule: [page, page, page, projection, projection, projection, projection, projection]
    projection-first:
      schedule: [projection, projection, projection, projection, projection, page, page, page]
    checks-before-the-commit:
      schedule: [page, projection, projection, projection, page, projection, page, projection]

databases:
  dashboard:
    schema: |
      CREATE TABLE order_list (order_id text PRIMARY KEY, customer text);
      CREATE TABLE progress (version integer);
      CREATE TABLE shown (customer text, orders text);
      INSERT INTO order_list VALUES ('order-7', 'Anna');
      INSERT INTO progress VALUES (1);
topics:
  orders: { partitions: 1 }
events:
  order-42: { topic: orders, value: { event_id: order-42, customer: Anna, version: 2 } }
groups:
  dashboard: { topic: orders, reset: earliest, committed: { 0: 0 } }
processes:
  projection:
    program: handler
    database: dashboard
    group: dashboard
    code: |
      BEGIN
      INSERT INTO order_list VALUES (:event_id, :customer)
        ON CONFLICT DO NOTHING
      UPDATE progress
        SET version = greatest(version, :version)
      COMMIT
      commit offset
  page:
    program: endpoint
    database: dashboard
    code: |
      SELECT string_agg(order_id, ' + ') AS list
        FROM order_list WHERE customer = :customer
      SELECT 1 FROM progress WHERE version >= :version
      if row
        INSERT INTO shown VALUES (:customer, :list)
      else
        INSERT INTO shown
          VALUES (:customer, :list || ' + ' || :placed)
      end
invariants:
  - name: anna-sees-her-order
    when: always
    sql: SELECT customer, orders FROM shown WHERE orders NOT LIKE '%order-42%'
    message:
      {
        en: Anna does not see the order that she has just placed.,
        ru: "Анна не видит заказ, который только что оформила.",
      }

steps:
  - shop: { produce: order-42 }
  - run: projection
  - run: { process: page, request: { customer: Anna, placed: order-42, version: 2 } }
