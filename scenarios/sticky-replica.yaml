id: sticky-replica
title:
  en: Reading after a write while the replicas lag
  ru: Чтение после записи, когда реплики отстают
intro:
  en: >-
    The shop has moved its reads to replicas to reduce the load on the primary. Anna places order-42, and may order
    again if she cannot find it.
  ru: >-
    Чтобы разгрузить primary, магазин перенёс чтение на реплики. Анна оформляет order-42 и, если не найдёт его, может
    заказать ещё раз.
teaches:
  en: >-
    Replication lag hid Anna's own order. For read-your-writes consistency, keep her reads on the primary until a
    replica has replayed the WAL position (LSN) of her write. That check works for replicas only, not for a projection
    filled from Kafka.
  ru: >-
    Из-за лага репликации Анна не нашла свой заказ. Чтобы получить read-your-writes, после записи читайте с primary,
    пока реплика не дойдёт до вашей позиции в WAL (LSN). Для проекции, которая наполняется из Kafka, такая проверка не
    работает.

databases:
  orders:
    schema: |
      CREATE TABLE orders (
        id          text PRIMARY KEY,
        customer_id text NOT NULL,
        status      text NOT NULL
      );
    rows:
      orders: [[order-7, anna, shipped]]
  near: { replica-of: orders, lag: 200ms }
  far: { replica-of: orders, lag: 5s }
  # A projection filled from events, not a replica.
  dashboard:
    schema: CREATE TABLE order_list (order_id text PRIMARY KEY, customer_id text NOT NULL, status text NOT NULL)
    rows:
      order_list: [[order-7, anna, shipped]]
actors:
  anna:
    sessions: { primary: orders, near: near, far: far, dashboard: dashboard }
    listing: |
      -- primary: POST /orders
      INSERT INTO orders (id, customer_id, status)
        VALUES (:order_id, :customer, 'pending')

      -- primary or replica: GET /orders
      SELECT id, status FROM orders WHERE customer_id = :customer ORDER BY id

      -- primary: remember the position of the write
      SELECT pg_current_wal_lsn() AS lsn

      -- replica: has it replayed the write?
      SELECT pg_last_wal_replay_lsn() >= :lsn::pg_lsn AS has_it
  clerk:
    sessions: { near: near, far: far }
    listing: |
      SELECT id, status FROM orders WHERE id = :order_id

steps:
  - anna.primary: INSERT INTO orders (id, customer_id, status) VALUES ('order-42', 'anna', 'pending')
    writes: { item: order-42, value: pending }
    expect: { lsn: { orders: 0/2, near: 0/1, far: 0/1 } }
    say:
      en: "The primary has two asynchronous replicas: near lags by 200 ms, far by 5 s."
      ru: "У primary две асинхронные реплики: near отстаёт на 200 мс, far — на 5 с."

branches:
  any-replica:
    title: { en: "any replica first, then the primary", ru: "сначала любая реплика, потом primary" }
    invariants: [read-your-writes]
    steps:
      - anna.near: SELECT id, status FROM orders WHERE customer_id = 'anna' ORDER BY id
        reads: { item: order-42, key: id, value: status }
        expect: { rows: [[order-7, shipped]] }
        ask:
          question:
            en: The order is committed. Anna's next page loads at once and reads from the replica near. What will she see?
            ru: Заказ закоммичен. Следующая страница открывается сразу и читает с реплики near. Что увидит Анна?
          answers:
            - { en: "Both orders: a commit is visible on every node", ru: "Оба заказа: commit виден на всех узлах" }
            - { en: "Only the old order, without any error", ru: "Только старый заказ, без всякой ошибки" }
            - { en: "Both orders, after the query waits 200 ms", ru: "Оба заказа, но запрос подождёт 200 мс" }
          right: 2
          because:
            en: A replica answers from what it has replayed so far; it does not wait to catch up.
            ru: Реплика не ждёт, пока догонит primary, а отдаёт то, что успела накатить.
      - anna.primary: SELECT id, status FROM orders WHERE customer_id = 'anna' ORDER BY id
        reads: { item: order-42, key: id, value: status }
        expect: { rows: [[order-42, pending], [order-7, shipped]] }
        say:
          en: "The fix: keep Anna's reads on the node that took her write."
          ru: "Решение: после записи направлять запросы Анны на primary."
      - anna.primary: SELECT pg_current_wal_lsn() AS lsn
        as: written
        expect: { rows: [[0/2]] }
        say:
          en: For how long? Until a replica reaches this WAL position (LSN).
          ru: Надолго ли? Пока реплика не дойдёт до этой позиции в WAL (LSN).
      - advance: 100ms
      - anna.near: SELECT pg_last_wal_replay_lsn() >= ${written}::pg_lsn AS has_it
        expect: { rows: [[f]] }
      - anna.primary: SELECT id, status FROM orders WHERE customer_id = 'anna' ORDER BY id
        reads: { item: order-42, key: id, value: status }
        expect: { rows: [[order-42, pending], [order-7, shipped]] }
        say:
          en: The replica is still behind, so this read stays on the primary too.
          ru: Реплика ещё отстаёт, поэтому Анна снова читает с primary.
      - advance: 100ms
      - anna.near: SELECT pg_last_wal_replay_lsn() >= ${written}::pg_lsn AS has_it
        expect: { rows: [[t]] }
      - anna.near: SELECT id, status FROM orders WHERE customer_id = 'anna' ORDER BY id
        reads: { item: order-42, key: id, value: status }
        expect: { rows: [[order-42, pending], [order-7, shipped]] }
        say:
          en: The replica has caught up, so Anna's reads can leave the primary.
          ru: Реплика догнала primary, теперь Анне можно читать с неё.
    end:
      tables:
        orders.orders: [[order-7, anna, shipped], [order-42, anna, pending]]
        near.orders: [[order-7, anna, shipped], [order-42, anna, pending]]
        far.orders: [[order-7, anna, shipped]]
        dashboard.order_list: [[order-7, anna, shipped]]
      lsn: { orders: 0/2, near: 0/2, far: 0/1 }
      violates: [read-your-writes]
  sticky:
    title: { en: the primary until a replica catches up, ru: "primary, пока реплика не догонит" }
    invariants: [read-your-writes, monotonic-reads]
    steps:
      - anna.primary: SELECT pg_current_wal_lsn() AS lsn
        as: written
        expect: { rows: [[0/2]] }
        say:
          en: This time the app saves the WAL position right after the commit, and checks a replica before it reads from it.
          ru: Теперь приложение запоминает LSN сразу после commit и сверяет с ним реплику, прежде чем с неё читать.
      - anna.near: SELECT pg_last_wal_replay_lsn() >= ${written}::pg_lsn AS has_it
        expect: { rows: [[f]] }
      - anna.primary: SELECT id, status FROM orders WHERE customer_id = 'anna' ORDER BY id
        reads: { item: order-42, key: id, value: status }
        expect: { rows: [[order-42, pending], [order-7, shipped]] }
        say:
          en: The replica is behind, so the read stays on the node that took the write.
          ru: Реплика отстаёт, поэтому Анна пока читает с primary.
      - advance: 200ms
        expect: { lsn: { orders: 0/2, near: 0/2, far: 0/1 } }
      - anna.near: SELECT pg_last_wal_replay_lsn() >= ${written}::pg_lsn AS has_it
        expect: { rows: [[t]] }
      - anna.near: SELECT id, status FROM orders WHERE customer_id = 'anna' ORDER BY id
        reads: { item: order-42, key: id, value: status }
        expect: { rows: [[order-42, pending], [order-7, shipped]] }
      - anna.far: SELECT pg_last_wal_replay_lsn() >= ${written}::pg_lsn AS has_it
        expect: { rows: [[f]] }
        ask:
          question:
            en: Anna has seen her order on near. The load balancer now offers far. Will that replica pass the same check?
            ru: На near Анна заказ увидела. Теперь балансировщик предлагает реплику far. Пройдёт ли она ту же проверку?
          answers:
            - { en: "No, far has not replayed the write yet", ru: "Нет, до far этот заказ ещё не дошёл" }
            - { en: "Yes, the write has been replicated by now", ru: "Да, заказ ведь уже реплицировался" }
          right: 1
          because:
            en: Each replica has its own LSN, so the app checks each one.
            ru: LSN у каждой реплики свой, и проверять нужно каждую.
    end:
      tables:
        orders.orders: [[order-7, anna, shipped], [order-42, anna, pending]]
        near.orders: [[order-7, anna, shipped], [order-42, anna, pending]]
        far.orders: [[order-7, anna, shipped]]
        dashboard.order_list: [[order-7, anna, shipped]]
      lsn: { orders: 0/2, near: 0/2, far: 0/1 }
      violates: []
  switched-replica:
    title: { en: a different replica per request, ru: каждый запрос на другую реплику }
    invariants: [monotonic-reads]
    steps:
      - advance: 200ms
      - clerk.near: SELECT id, status FROM orders WHERE id = 'order-42'
        reads: { item: order-42, key: id, value: status }
        expect: { rows: [[order-42, pending]] }
        say:
          en: A support clerk, who only reads, looks up Anna's order.
          ru: Заказ Анны открывает оператор поддержки. Сам он ничего не пишет.
      - clerk.far: SELECT id, status FROM orders WHERE id = 'order-42'
        reads: { item: order-42, key: id, value: status }
        expect: { rows: [] }
        ask:
          question:
            en: The clerk reloads the page, and the load balancer picks far. What happens to the order he has just seen?
            ru: Оператор обновляет страницу, и балансировщик выбирает far. Что станет с заказом, который он только что видел?
          answers:
            - { en: "It stays: a committed row cannot vanish", ru: "Останется: закоммиченная строка не пропадает" }
            - { en: "It stays: far fetches it from the primary", ru: "Останется: far запросит его у primary" }
            - { en: "It disappears, as if it had never been placed", ru: "Исчезнет, будто его и не было" }
          right: 3
          because:
            en: Each replica only moves forward, but the clerk has switched to one that is further behind.
            ru: Сами реплики назад не откатываются, но оператор попал на ту, что отстаёт сильнее.
      - advance: 5s
      - clerk.far: SELECT id, status FROM orders WHERE id = 'order-42'
        reads: { item: order-42, key: id, value: status }
        expect: { rows: [[order-42, pending]] }
    end:
      tables:
        orders.orders: [[order-7, anna, shipped], [order-42, anna, pending]]
        near.orders: [[order-7, anna, shipped], [order-42, anna, pending]]
        far.orders: [[order-7, anna, shipped], [order-42, anna, pending]]
        dashboard.order_list: [[order-7, anna, shipped]]
      lsn: { orders: 0/2, near: 0/2, far: 0/2 }
      violates: [monotonic-reads]
  same-replica:
    title: { en: one replica for all requests, ru: все запросы на одну реплику }
    invariants: [monotonic-reads]
    steps:
      - advance: 200ms
      - clerk.far: SELECT id, status FROM orders WHERE id = 'order-42'
        reads: { item: order-42, key: id, value: status }
        expect: { rows: [] }
        ask:
          question:
            en: All the clerk's requests now go to far. What does that guarantee him?
            ru: Теперь все запросы оператора идут на far. Что это ему гарантирует?
          answers:
            - en: He never gets older data than he has already seen
              ru: Он не увидит более старых данных, чем раньше
            - en: He sees every order as soon as it is committed
              ru: Он увидит любой заказ сразу после commit
            - en: He sees the same orders as a colleague on near
              ru: Он увидит те же заказы, что и коллега на near
          right: 1
          because:
            en: "This is called monotonic reads. It does not promise fresh data: far still lags."
            ru: "Это и есть monotonic reads. Свежих данных такая гарантия не обещает: far по-прежнему отстаёт."
      - advance: 5s
      - clerk.far: SELECT id, status FROM orders WHERE id = 'order-42'
        reads: { item: order-42, key: id, value: status }
        expect: { rows: [[order-42, pending]] }
        say:
          en: "The order appears late but will not vanish: one replica only moves forward."
          ru: "Заказ появился поздно, зато не исчезнет: реплика идёт только вперёд."
    end:
      tables:
        orders.orders: [[order-7, anna, shipped], [order-42, anna, pending]]
        near.orders: [[order-7, anna, shipped], [order-42, anna, pending]]
        far.orders: [[order-7, anna, shipped], [order-42, anna, pending]]
        dashboard.order_list: [[order-7, anna, shipped]]
      lsn: { orders: 0/2, near: 0/2, far: 0/2 }
      violates: []
  as-far-as-seen:
    title: { en: switching replicas after an LSN check, ru: смена реплики с проверкой LSN }
    invariants: [monotonic-reads]
    actors:
      clerk:
        listing: |
          -- replica: GET /orders/:order_id
          SELECT id, status FROM orders WHERE id = :order_id

          -- replica: remember the position of the read
          SELECT pg_last_wal_replay_lsn() AS lsn

          -- another replica: has it reached that position?
          SELECT pg_last_wal_replay_lsn() >= :lsn::pg_lsn AS caught_up
    steps:
      - advance: 200ms
      - clerk.near: SELECT id, status FROM orders WHERE id = 'order-42'
        reads: { item: order-42, key: id, value: status }
        expect: { rows: [[order-42, pending]] }
        ask:
          question:
            en: >-
              The clerk opens the order on near. He writes nothing. When can the app switch him to far without the order
              vanishing?
            ru: >-
              Оператор открывает заказ на near и ничего не пишет. Когда его можно переключить на far, чтобы заказ не
              пропал с экрана?
          answers:
            - en: "At once: replica lag affects only writers"
              ru: "Сразу: лаг реплики мешает только тем, кто пишет"
            - en: When far reaches the LSN that near has now
              ru: Когда far дойдёт до LSN, на котором сейчас near
            - en: After 200 ms, the lag of near
              ru: "Через 200 мс: на столько отстаёт near"
          right: 2
          because:
            en: From that LSN on, far has everything the clerk has seen.
            ru: С этого LSN на far есть всё, что оператор уже видел.
      - clerk.near: SELECT pg_last_wal_replay_lsn() AS lsn
        as: seen
        expect: { rows: [[0/2]] }
        say:
          en: The app saves the LSN of the replica that answered the clerk.
          ru: Приложение запоминает LSN реплики, которая ответила оператору.
      - clerk.far: SELECT pg_last_wal_replay_lsn() >= ${seen}::pg_lsn AS caught_up
        expect: { rows: [[f]] }
      - clerk.near: SELECT id, status FROM orders WHERE id = 'order-42'
        reads: { item: order-42, key: id, value: status }
        expect: { rows: [[order-42, pending]] }
        say:
          en: far is behind what the clerk has seen, so his reads stay on near.
          ru: Оператор уже видел данные свежее, чем на far, и поэтому остаётся на near.
      - advance: 5s
      - clerk.far: SELECT pg_last_wal_replay_lsn() >= ${seen}::pg_lsn AS caught_up
        expect: { rows: [[t]] }
      - clerk.far: SELECT id, status FROM orders WHERE id = 'order-42'
        reads: { item: order-42, key: id, value: status }
        expect: { rows: [[order-42, pending]] }
        say:
          en: far has reached the saved LSN, so it is safe to switch.
          ru: far дошла до сохранённого LSN, можно переключаться.
    end:
      tables:
        orders.orders: [[order-7, anna, shipped], [order-42, anna, pending]]
        near.orders: [[order-7, anna, shipped], [order-42, anna, pending]]
        far.orders: [[order-7, anna, shipped], [order-42, anna, pending]]
        dashboard.order_list: [[order-7, anna, shipped]]
      lsn: { orders: 0/2, near: 0/2, far: 0/2 }
      violates: []
  projection:
    title: { en: a projection instead of a replica, ru: проекция вместо реплики }
    invariants: [read-your-writes]
    actors:
      anna:
        listing: |
          -- primary: POST /orders
          INSERT INTO orders (id, customer_id, status)
            VALUES (:order_id, :customer, 'pending')

          -- primary: remember the position of the write
          SELECT pg_current_wal_lsn() AS lsn

          -- replica: has it replayed the write?
          SELECT pg_last_wal_replay_lsn() >= :lsn::pg_lsn AS has_it

          -- dashboard: GET /dashboard
          SELECT order_id, status FROM order_list
            WHERE customer_id = :customer ORDER BY order_id
    steps:
      - anna.primary: SELECT pg_current_wal_lsn() AS lsn
        as: written
      - advance: 5s
      - anna.far: SELECT pg_last_wal_replay_lsn() >= ${written}::pg_lsn AS has_it
        expect: { rows: [[t]] }
      - anna.dashboard: SELECT order_id, status FROM order_list WHERE customer_id = 'anna' ORDER BY order_id
        reads: { item: order-42, key: order_id, value: status }
        expect: { rows: [[order-7, shipped]] }
        ask:
          question:
            en: >-
              Both replicas have reached Anna's LSN. She opens the dashboard, which a Kafka consumer fills. Is her order
              sure to be there?
            ru: Обе реплики дошли до LSN Анны. Она открывает дашборд, куда данные идут через Kafka. Заказ там точно есть?
          answers:
            - { en: "Yes, the LSN check has passed", ru: "Да, проверка LSN прошла" }
            - { en: "No, the order may still be missing", ru: "Нет, заказа там может не быть" }
            - { en: "Yes, 5 s is more than any consumer lags", ru: "Да, дольше 5 с консьюмер не отстаёт" }
          right: 2
          because:
            en: A replica's LSN says nothing about a Kafka consumer's progress.
            ru: LSN реплики ничего не говорит о том, что успел обработать консьюмер.
    end:
      tables:
        orders.orders: [[order-7, anna, shipped], [order-42, anna, pending]]
        near.orders: [[order-7, anna, shipped], [order-42, anna, pending]]
        far.orders: [[order-7, anna, shipped], [order-42, anna, pending]]
        dashboard.order_list: [[order-7, anna, shipped]]
      lsn: { orders: 0/2, near: 0/2, far: 0/2 }
      violates: [read-your-writes]
