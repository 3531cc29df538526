id: case-e01-read-your-write
title:
  en: Read your write
  ru: Прочитать свою запись
teaches:
  en: A replica shows a write later than the primary. Whoever wants to see an own write carries its position along and asks a replica only when that has replayed so far.
  ru: На реплике запись появляется позже, чем на primary. Кто хочет видеть свою запись, носит с собой её позицию и спрашивает реплику, только когда та её проиграла.

databases:
  orders: { schema: CREATE TABLE orders (order_id text PRIMARY KEY) }
  replica: { replica-of: orders, lag: manual }
actors:
  U: { sessions: { primary: orders, replica: replica } }
invariants: [read-your-writes]

steps:
  - U.primary: INSERT INTO orders VALUES ('w1')
    writes: w1
    say:
      en: The POST is answered with 201.
      ru: "Ответ на POST — 201."
    expect: { lsn: { orders: 0/2, replica: 0/1 } }

branches:
  replica-at-once:
    title: { en: the list is read from the replica, ru: список читается с реплики }
    steps:
      - U.replica: SELECT order_id FROM orders
        reads: { item: w1, key: order_id }
        expect: { rows: [] }
        ask:
          en: The order is placed. Is it on the list?
          ru: Заказ принят. Есть ли он в списке?
        say:
          en: The user has an answer that the order is placed, and an empty list.
          ru: У пользователя есть ответ, что заказ принят, и пустой список.
      - replay: replica
      - U.replica: SELECT order_id FROM orders
        reads: { item: w1, key: order_id }
        expect: { rows: [[w1]] }
    end:
      tables: { orders.orders: [[w1]], replica.orders: [[w1]] }
      violates: [read-your-writes]
  sticky-within-the-request:
    title: { en: the primary is asked within the request only, ru: primary спрашивают только в пределах запроса }
    steps:
      - U.primary: SELECT order_id FROM orders
        reads: { item: w1, key: order_id }
        expect: { rows: [[w1]] }
        say:
          en: The process that took the write knows of it, and asks the primary.
          ru: Процесс, принявший запись, знает о ней и спрашивает primary.
      - U.replica: SELECT order_id FROM orders
        reads: { item: w1, key: order_id }
        expect: { rows: [] }
        ask:
          en: The next request lands in another process. What does the user see?
          ru: Следующий запрос попадает в другой процесс. Что увидит пользователь?
        say:
          en: That process knows of no write, and asks the replica.
          ru: Этот процесс ни о какой записи не знает и спрашивает реплику.
      - replay: replica
    end:
      tables: { orders.orders: [[w1]], replica.orders: [[w1]] }
      violates: [read-your-writes]
  position-as-token:
    title: { en: the user carries the position of the write, ru: пользователь носит с собой позицию записи }
    steps:
      - U.primary: SELECT pg_current_wal_lsn()
        as: token
        expect: { rows: [[0/2]] }
        say:
          en: The answer to the POST contained the position, and the next request brings it along.
          ru: В ответе на POST была позиция записи, и следующий запрос приносит её с собой.
      - U.replica: SELECT pg_last_wal_replay_lsn() >= ${token}::pg_lsn
        expect: { rows: [[f]] }
      - U.primary: SELECT order_id FROM orders
        reads: { item: w1, key: order_id }
        expect: { rows: [[w1]] }
        say:
          en: The replica has not got so far, so the primary is asked.
          ru: Реплика ещё не дошла до этого места, поэтому спрашивают primary.
      - replay: replica
      - U.replica: SELECT pg_last_wal_replay_lsn() >= ${token}::pg_lsn
        expect: { rows: [[t]] }
      - U.replica: SELECT order_id FROM orders
        reads: { item: w1, key: order_id }
        expect: { rows: [[w1]] }
    end:
      tables: { orders.orders: [[w1]], replica.orders: [[w1]] }
      violates: []
