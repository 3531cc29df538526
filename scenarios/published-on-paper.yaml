id: published-on-paper
title:
  en: The relay does not wait for the ack
  ru: Relay не дожидается ack
teaches:
  en: >-
    An asynchronous produce only queues the record in the client's memory. The relay treated that as success
    (fire-and-forget): the outbox and the metric say "sent", but Kafka is empty. Mark a row only after the ack.
  ru: >-
    Асинхронный produce только кладёт запись в очередь клиента. Relay счёл это успехом (fire-and-forget): по outbox и
    метрике событие отправлено, а в Kafka пусто. Отмечайте строку только после ack.

databases:
  tickets:
    schema: |
      CREATE TABLE outbox (
        seq          bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        event_id     text   NOT NULL UNIQUE,
        ticket_id    text   NOT NULL,
        published_at timestamptz
      );
      CREATE TABLE metrics (name text PRIMARY KEY, value integer NOT NULL);
    roles: { source: { table: outbox, pending: published_at } }
    rows: { metrics: [[sent, 0]] }
topics:
  tickets.status.v1: { partitions: 1 }
actors:
  W1: { database: tickets }
  R1: { database: tickets }
invariants:
  - no-lost-event
  - drained

steps:
  - W1: INSERT INTO outbox (event_id, ticket_id) VALUES ('event-ticket-900', 'ticket-42')
    say:
      en: W1 is the ticket service. R1 is its relay, with an asynchronous producer.
      ru: W1 — сервис тикетов. R1 — его relay с асинхронным продюсером.

branches:
  broker-is-down:
    title: { en: "early mark, the broker is down", ru: "отметка до ack, брокер недоступен" }
    steps:
      - broker: down
      - R1: SELECT seq, event_id, ticket_id FROM outbox WHERE published_at IS NULL ORDER BY seq
        as: row
        expect: { rows: [[1, event-ticket-900, ticket-42]] }
      - R1: { enqueue: { topic: tickets.status.v1, key: "${row.ticket_id}", value: { event_id: "${row.event_id}" } } }
        as: queued
        ask:
          question:
            en: >-
              The broker is down. R1 already knows the topic's partitions and calls the asynchronous produce. What does
              the call do?
            ru: Брокер недоступен. Метаданные топика у R1 уже есть, и он вызывает асинхронный produce. Что сделает вызов?
          answers:
            - { en: It fails at once with a connection error, ru: Сразу вернёт ошибку соединения }
            - { en: It returns at once without an error, ru: Сразу завершится без ошибки }
            - { en: It blocks until the broker is back, ru: "Повиснет, пока брокер не поднимется" }
          right: 2
          because:
            en: The call only puts the record into a queue in R1's memory.
            ru: Он только кладёт запись в очередь в памяти R1.
      - R1: BEGIN
      - R1: UPDATE outbox SET published_at = now() WHERE seq = ${row.seq}
        expect: { count: 1 }
        say:
          en: R1 saw no error, so it counts the event as published.
          ru: Ошибки не было, и R1 считает событие отправленным.
      - R1: UPDATE metrics SET value = value + 1 WHERE name = 'sent'
      - R1: COMMIT
      - R1: { nack: queued }
        expect: { error: REQUEST_TIMED_OUT }
        say:
          en: The send times out. The error goes to a callback that R1 ignores.
          ru: Отправка падает по таймауту. Ошибка приходит в callback, но R1 её игнорирует.
      - broker: up
      - R1: SELECT seq, event_id, ticket_id FROM outbox WHERE published_at IS NULL ORDER BY seq
        expect: { rows: [] }
        ask:
          question:
            en: The broker is back, and R1 polls the outbox. Will it send the event again?
            ru: Брокер поднялся, R1 опрашивает outbox. Отправит ли он событие заново?
          answers:
            - { en: "Yes, the failed send has undone the mark", ru: "Да, ошибка отправки отменила отметку" }
            - { en: "Yes, a row is selected until it gets an ack", ru: "Да, строка попадает в выборку, пока нет ack" }
            - { en: "No, the query no longer selects the row", ru: "Нет, строка больше не попадает в выборку" }
          right: 3
          because:
            en: The mark is committed, and an error from Kafka does not roll it back.
            ru: Отметка закоммичена, и ошибка Kafka её не откатит.
      - check: { log: { tickets.status.v1: { 0: [] } } }
    end:
      tables:
        tickets.outbox: [[1, event-ticket-900, ticket-42, "2026-10-03 09:00:00+00"]]
        tickets.metrics: [[sent, 1]]
      log: { tickets.status.v1: { 0: [] } }
      violates: [no-lost-event]
  broker-refuses:
    title: { en: "early mark, the broker rejects the send", ru: "отметка до ack, брокер отказывает" }
    steps:
      - broker: { refuse: { topic: tickets.status.v1, error: TOPIC_AUTHORIZATION_FAILED } }
      - R1: SELECT seq, event_id, ticket_id FROM outbox WHERE published_at IS NULL ORDER BY seq
        as: row
        expect: { rows: [[1, event-ticket-900, ticket-42]] }
      - R1: { enqueue: { topic: tickets.status.v1, key: "${row.ticket_id}", value: { event_id: "${row.event_id}" } } }
        as: queued
      - R1: BEGIN
      - R1: UPDATE outbox SET published_at = now() WHERE seq = ${row.seq}
        expect: { count: 1 }
      - R1: UPDATE metrics SET value = value + 1 WHERE name = 'sent'
      - R1: COMMIT
      - R1: { ack: queued }
        expect: { error: TOPIC_AUTHORIZATION_FAILED, server: refused }
        ask:
          question:
            en: >-
              R1 has lost write access to the topic, so the broker will refuse the queued record. R1 ignores the
              callback. Where will the failure show?
            ru: >-
              У R1 отобрали право писать в топик, и брокер отклонит запись из очереди. R1 игнорирует callback. Где будет
              виден сбой?
          answers:
            - en: "In the outbox: published_at is NULL again"
              ru: "В outbox: published_at снова станет NULL"
            - en: Neither in the outbox nor in the metric
              ru: Ни в outbox, ни в метрике
            - en: "In the metric: sent goes back to 0"
              ru: "В метрике: sent вернётся к 0"
          right: 2
          because:
            en: R1 committed both before the broker answered. Only the callback gets the error.
            ru: R1 обновил их ещё до ответа брокера, а ошибка приходит только в callback.
      - broker: { accept: { topic: tickets.status.v1 } }
      - R1: SELECT seq, event_id, ticket_id FROM outbox WHERE published_at IS NULL ORDER BY seq
        expect: { rows: [] }
        say:
          en: The permission is back, but the row is marked, so R1 will not resend it.
          ru: Права вернули, но строка отмечена, и повторять отправку R1 не будет.
      - check: { log: { tickets.status.v1: { 0: [] } } }
    end:
      tables:
        tickets.outbox: [[1, event-ticket-900, ticket-42, "2026-10-03 09:00:00+00"]]
        tickets.metrics: [[sent, 1]]
      log: { tickets.status.v1: { 0: [] } }
      violates: [no-lost-event]
  relay-crashes:
    title: { en: "early mark, the relay crashes", ru: "отметка до ack, relay падает" }
    steps:
      - R1: SELECT seq, event_id, ticket_id FROM outbox WHERE published_at IS NULL ORDER BY seq
        as: row
        expect: { rows: [[1, event-ticket-900, ticket-42]] }
      - R1: { enqueue: { topic: tickets.status.v1, key: "${row.ticket_id}", value: { event_id: "${row.event_id}" } } }
        as: queued
      - R1: BEGIN
      - R1: UPDATE outbox SET published_at = now() WHERE seq = ${row.seq}
        expect: { count: 1 }
      - R1: UPDATE metrics SET value = value + 1 WHERE name = 'sent'
      - R1: COMMIT
      - crash: R1
      - restart: R1
      - R1: SELECT seq, event_id, ticket_id FROM outbox WHERE published_at IS NULL ORDER BY seq
        expect: { rows: [] }
      - check: { log: { tickets.status.v1: { 0: [] } } }
        ask:
          question:
            en: >-
              The broker was up all the time. R1 crashed with the record in its producer's queue and has restarted. Is
              the event in Kafka?
            ru: >-
              Брокер всё время работал. R1 упал, пока запись лежала в очереди продюсера, и перезапустился. Есть ли
              событие в Kafka?
          answers:
            - { en: "No, the queue was lost with the process", ru: "Нет, очередь пропала вместе с процессом" }
            - en: "Yes, the producer sent its queue after the restart"
              ru: "Да, после рестарта продюсер дослал очередь"
            - { en: "Yes, R1's COMMIT flushed the queue", ru: "Да, очередь ушла брокеру при COMMIT" }
          right: 1
          because:
            en: The queue exists only in memory, and the marked row is never sent again.
            ru: Она хранится только в памяти, а отмеченную строку relay уже не отправит.
    end:
      tables:
        tickets.outbox: [[1, event-ticket-900, ticket-42, "2026-10-03 09:00:00+00"]]
        tickets.metrics: [[sent, 1]]
      log: { tickets.status.v1: { 0: [] } }
      violates: [no-lost-event]
  marked-after-ack:
    title: { en: "mark after the ack, the broker is down", ru: "отметка после ack, брокер недоступен" }
    steps:
      - broker: down
      - R1: SELECT seq, event_id, ticket_id FROM outbox WHERE published_at IS NULL ORDER BY seq
        as: row
        expect: { rows: [[1, event-ticket-900, ticket-42]] }
      - R1: { enqueue: { topic: tickets.status.v1, key: "${row.ticket_id}", value: { event_id: "${row.event_id}" } } }
        as: queued
      - R1: { nack: queued }
        expect: { error: REQUEST_TIMED_OUT }
        say:
          en: This time R1 waits for the result of the send, and gets a timeout.
          ru: На этот раз R1 ждёт результат отправки и получает таймаут.
      - broker: up
      - R1: SELECT seq, event_id, ticket_id FROM outbox WHERE published_at IS NULL ORDER BY seq
        as: row
        expect: { rows: [[1, event-ticket-900, ticket-42]] }
        ask:
          question:
            en: The send has timed out, and the broker is back. How can the event still reach Kafka?
            ru: Отправка упала по таймауту, а брокер уже поднялся. Как событие теперь попадёт в Kafka?
          answers:
            - en: R1 selects the row again and resends it
              ru: R1 снова выберет строку и отправит её
            - en: The producer resends it from its queue
              ru: Продюсер сам дошлёт его из очереди
            - en: W1 has to write it to the outbox again
              ru: W1 должен заново записать его в outbox
          right: 1
          because:
            en: The producer dropped the record at the timeout, but without an ack R1 left the row unmarked.
            ru: После таймаута продюсер запись выбросил, зато строка без ack осталась неотмеченной.
      - R1: { enqueue: { topic: tickets.status.v1, key: "${row.ticket_id}", value: { event_id: "${row.event_id}" } } }
        as: queued
      - R1: { ack: queued }
        expect: { records: [{ event: event-ticket-900, offset: 0 }] }
      - R1: BEGIN
      - R1: UPDATE outbox SET published_at = now() WHERE seq = ${row.seq}
        expect: { count: 1 }
        say:
          en: The ack has arrived, so now it is safe to mark the row.
          ru: Ack получен, теперь строку можно отмечать.
      - R1: UPDATE metrics SET value = value + 1 WHERE name = 'sent'
      - R1: COMMIT
    end:
      tables:
        tickets.outbox: [[1, event-ticket-900, ticket-42, "2026-10-03 09:00:00+00"]]
        tickets.metrics: [[sent, 1]]
      log: { tickets.status.v1: { 0: [event-ticket-900] } }
      violates: []
