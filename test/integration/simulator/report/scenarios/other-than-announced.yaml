id: other-than-announced
title: { en: Other than announced, ru: Не то что объявлено }
teaches:
  en: What a run says that comes to something else than its scenario promises, or that judges nothing.
  ru: Что говорит прогон, который приходит не к тому, что обещает сценарий, или ничего не проверяет.
databases:
  { shop: { schema: "CREATE TABLE orders (id int)", rows: { orders: [[1], [2]] } }, history: { schema: history } }
topics: { t: { partitions: 1 } }
groups: { g: { topic: t, reset: earliest } }
processes: { p: { program: history, group: g, database: history } }
actors: { A: { database: shop } }
branches:
  other:
    invariants: [key-order]
    steps:
      - A: SELECT id FROM orders
        expect: { rows: [[1]] }
      - A: TRUNCATE orders
      - A: INSERT INTO orders VALUES (3)
        fault: { delay: later }
      - run: p
        fault: { rollback: lost-reply }
      - crash: p
      - run: p
  nothing:
    steps:
      - A: SELECT 1
  too-much:
    invariants: [key-order]
    steps:
      - A: SELECT generate_series(1, 10001)
