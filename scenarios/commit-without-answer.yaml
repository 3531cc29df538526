id: commit-without-answer
title:
  en: No reply to COMMIT, with and without an inbox
  ru: "COMMIT без ответа: с inbox и без него"
intro:
  en: >-
    A customer owes 100 for an order, and the database connection breaks during the charge. The shop wants its money,
    and the customer does not want to pay twice.
  ru: >-
    За заказ нужно списать 100, но посреди списания рвётся соединение с базой. Магазин не хочет остаться без денег, а
    покупатель — платить дважды.
teaches:
  en: >-
    A lost COMMIT and a lost reply cause the same error (an ambiguous commit), so billing retries without committing the
    offset. An inbox makes the retry idempotent: the customer pays once either way. Without one, a lost reply means a
    second charge.
  ru: >-
    При потере COMMIT и при потере ответа ошибка одна и та же (ambiguous commit), поэтому billing не коммитит offset и
    повторяет обработку. С inbox ретрай идемпотентен: списание в обоих случаях одно. Без inbox при потере ответа
    покупатель платит дважды.

databases:
  billing:
    schema: |
      CREATE TABLE inbox (event_id text PRIMARY KEY);
      CREATE TABLE charges (event_id text NOT NULL, amount integer NOT NULL);
    roles: { marker: inbox, effect: charges }
topics:
  orders: { partitions: 1 }
events:
  order-placed-7: { topic: orders, key: order-7, value: { event_id: order-placed-7, amount: 100 } }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
actors:
  billing:
    database: billing
    group: billing
    formerly: C1
    listing: |
      BEGIN
      INSERT INTO inbox VALUES (:event_id)
        ON CONFLICT DO NOTHING RETURNING event_id
      if row
        INSERT INTO charges VALUES (:event_id, :amount)
        SELECT pg_current_xact_id() AS xid
        COMMIT
      else
        ROLLBACK
      end
      commit offset
      on any error
        SELECT pg_xact_status(:xid::xid8)
        fail
invariants:
  - one-row-per-event
  - no-lost-event
  - contiguous-checkpoint
  - honest-outcome
  - drained

steps:
  - publisher: { produce: order-placed-7 }
  - billing: fetch
    as: record
    expect: { records: [order-placed-7] }
    say:
      en: billing must charge the customer once for this order.
      ru: billing должен один раз списать деньги за этот заказ.

branches:
  applied:
    title: { en: "reply lost, with an inbox", ru: "потерян ответ, inbox есть" }
    steps:
      - billing: BEGIN
      - billing: INSERT INTO inbox VALUES (${record.event}) ON CONFLICT DO NOTHING RETURNING event_id
        expect: { rows: [[order-placed-7]] }
      - billing: INSERT INTO charges VALUES (${record.event}, ${record.value.amount})
      - billing: SELECT pg_current_xact_id() AS xid
        as: transaction
        say:
          en: billing saves the transaction id to check its status later.
          ru: billing запоминает id транзакции, чтобы потом узнать её статус.
      - billing: COMMIT
        fault: lost-reply
        expect:
          client: no-reply
          server: done
          error: "08006"
          outcome: unknown
          offsets: { billing: { orders: { 0: 0 } } }
        concludes: unknown
        ask:
          question:
            en: >-
              COMMIT will reach PostgreSQL, but the connection will break before the reply gets back. What happens to
              the charge?
            ru: COMMIT дойдёт до PostgreSQL, но ответ пропадёт из-за обрыва соединения. Что будет со списанием?
          answers:
            - { en: "It is rolled back, because the client is gone", ru: "Оно откатится: клиент ведь отключился" }
            - { en: "It is stored, but billing gets an error", ru: "Оно сохранится, но billing получит ошибку" }
            - { en: It stays pending until billing reconnects, ru: "Оно повиснет, пока billing не подключится снова" }
          right: 2
          because:
            en: PostgreSQL commits first and replies afterwards.
            ru: PostgreSQL сначала коммитит, а потом отвечает.
      - billing: SELECT pg_xact_status(${transaction.xid}::xid8)
        expect: { rows: [[committed]] }
        say:
          en: >-
            With the id, billing can check the status on a new connection. But the id is only in memory, and a crash or a
            restart wipes it.
          ru: По id статус можно узнать в новом соединении. Но id хранится в памяти и не переживёт ни падения, ни рестарта.
      - restart: billing
      - billing: fetch
        as: record
        expect: { records: [order-placed-7] }
      - billing: BEGIN
      - billing: INSERT INTO inbox VALUES (${record.event}) ON CONFLICT DO NOTHING RETURNING event_id
        expect: { rows: [] }
        say:
          en: "The inbox needs no transaction id: the marker is there, so the charge is too."
          ru: "Здесь id транзакции не нужен: раз в inbox есть маркер, есть и списание."
      - billing: ROLLBACK
        concludes: already-applied
      - billing: { commit-offset: 1 }
    end:
      tables:
        billing.inbox: [[order-placed-7]]
        billing.charges: [[order-placed-7, 100]]
      log: { orders: { 0: [order-placed-7] } }
      offsets: { billing: { orders: { 0: 1 } } }
      lag: { billing: { orders: { 0: 0 } } }
      violates: []
  not-applied:
    title: { en: "COMMIT lost, with an inbox", ru: "потерян COMMIT, inbox есть" }
    steps:
      - billing: BEGIN
      - billing: INSERT INTO inbox VALUES (${record.event}) ON CONFLICT DO NOTHING RETURNING event_id
        expect: { rows: [[order-placed-7]] }
      - billing: INSERT INTO charges VALUES (${record.event}, ${record.value.amount})
      - billing: SELECT pg_current_xact_id() AS xid
        as: transaction
        say:
          en: billing saves the transaction id to check its status later.
          ru: billing запоминает id транзакции, чтобы потом узнать её статус.
      - billing: COMMIT
        fault: lost-request
        expect:
          client: no-reply
          server: nothing
          error: "08006"
          outcome: unknown
          offsets: { billing: { orders: { 0: 0 } } }
        concludes: unknown
      - billing: SELECT pg_xact_status(${transaction.xid}::xid8)
        expect: { rows: [[aborted]] }
        ask:
          question:
            en: COMMIT never arrived, and PostgreSQL has noticed the broken connection. What is the status of the transaction?
            ru: COMMIT не дошёл, а обрыв соединения PostgreSQL уже заметил. В каком статусе транзакция?
          answers:
            - { en: "In progress: it still waits for COMMIT", ru: "In progress: она всё ещё ждёт COMMIT" }
            - { en: "Committed: both INSERTs succeeded", ru: "Committed: оба INSERT прошли" }
            - { en: "Aborted: the server rolled it back", ru: "Aborted: сервер её откатил" }
          right: 3
          because:
            en: An open transaction ends with its session.
            ru: Открытая транзакция не переживает свою сессию.
      - restart: billing
      - billing: fetch
        as: record
        expect: { records: [order-placed-7] }
      - billing: BEGIN
      - billing: INSERT INTO inbox VALUES (${record.event}) ON CONFLICT DO NOTHING RETURNING event_id
        expect: { rows: [[order-placed-7]] }
        say:
          en: The marker is new, so the first attempt stored nothing. billing can charge safely.
          ru: "Маркер новый: от первой попытки ничего не осталось, можно списывать."
      - billing: INSERT INTO charges VALUES (${record.event}, ${record.value.amount})
      - billing: COMMIT
        concludes: applied
      - billing: { commit-offset: 1 }
    end:
      tables:
        billing.inbox: [[order-placed-7]]
        billing.charges: [[order-placed-7, 100]]
      log: { orders: { 0: [order-placed-7] } }
      offsets: { billing: { orders: { 0: 1 } } }
      lag: { billing: { orders: { 0: 0 } } }
      violates: []
  applied-without-inbox:
    title: { en: "reply lost, no inbox", ru: "потерян ответ, inbox нет" }
    actors:
      billing:
        listing: &applied-without-inbox |
          BEGIN
          INSERT INTO charges VALUES (:event_id, :amount)
          COMMIT
          commit offset
    steps:
      - billing: BEGIN
      - billing: INSERT INTO charges VALUES (${record.event}, ${record.value.amount})
      - billing: COMMIT
        fault: lost-reply
        expect:
          client: no-reply
          server: done
          error: "08006"
          outcome: unknown
          offsets: { billing: { orders: { 0: 0 } } }
        concludes: unknown
      - restart: billing
      - billing: fetch
        as: record
        expect: { records: [order-placed-7] }
      - billing: BEGIN
      - billing: INSERT INTO charges VALUES (${record.event}, ${record.value.amount})
      - billing: COMMIT
        concludes: applied
        ask:
          question:
            en: billing uses no inbox and is about to commit its retry. How much will the customer pay for an order that costs 100?
            ru: billing работает без inbox и сейчас закоммитит вторую попытку. Сколько покупатель заплатит за заказ стоимостью 100?
          answers:
            - { en: "200 in total: both attempts count", ru: "Заплатит 200: сохранятся обе попытки" }
            - { en: "100 in total: the first attempt failed", ru: "Заплатит 100: первая попытка не удалась" }
            - { en: "100 in total: PostgreSQL refuses the duplicate", ru: "Заплатит 100: PostgreSQL отклонит дубль" }
          right: 1
          because:
            en: The first COMMIT went through, and no marker or unique key stops the second charge.
            ru: Первый COMMIT прошёл, а от повтора не защищают ни маркер, ни уникальный ключ.
      - billing: { commit-offset: 1 }
    end:
      tables:
        billing.inbox: []
        billing.charges: [[order-placed-7, 100], [order-placed-7, 100]]
      log: { orders: { 0: [order-placed-7] } }
      offsets: { billing: { orders: { 0: 1 } } }
      lag: { billing: { orders: { 0: 0 } } }
      violates: [one-row-per-event]
  not-applied-without-inbox:
    title: { en: "COMMIT lost, no inbox", ru: "потерян COMMIT, inbox нет" }
    actors:
      billing:
        listing: *applied-without-inbox
    steps:
      - billing: BEGIN
      - billing: INSERT INTO charges VALUES (${record.event}, ${record.value.amount})
      - billing: COMMIT
        fault: lost-request
        expect:
          client: no-reply
          server: nothing
          error: "08006"
          outcome: unknown
          offsets: { billing: { orders: { 0: 0 } } }
        concludes: unknown
      - restart: billing
      - billing: fetch
        as: record
        expect: { records: [order-placed-7] }
      - billing: BEGIN
      - billing: INSERT INTO charges VALUES (${record.event}, ${record.value.amount})
      - billing: COMMIT
        concludes: applied
        ask:
          question:
            en: billing uses no inbox and is about to commit its retry. How much will the customer pay for an order that costs 100?
            ru: billing работает без inbox и сейчас закоммитит вторую попытку. Сколько покупатель заплатит за заказ стоимостью 100?
          answers:
            - { en: "200 in total: both attempts count", ru: "Заплатит 200: сохранятся обе попытки" }
            - { en: "100 in total: the first attempt was rolled back", ru: "Заплатит 100: первая попытка откатилась" }
            - { en: "100 in total: PostgreSQL refuses the duplicate", ru: "Заплатит 100: PostgreSQL отклонит дубль" }
          right: 2
          because:
            en: "That is luck: after a lost reply the same code charges twice."
            ru: "Просто повезло: при потере ответа тот же код спишет деньги дважды."
      - billing: { commit-offset: 1 }
    end:
      tables:
        billing.inbox: []
        billing.charges: [[order-placed-7, 100]]
      log: { orders: { 0: [order-placed-7] } }
      offsets: { billing: { orders: { 0: 1 } } }
      lag: { billing: { orders: { 0: 0 } } }
      violates: []
