id: published-on-paper
title:
  en: The relay does not wait for the ack
  ru: Relay не дожидается ack
intro:
  en: >-
    An agent changes ticket-42, and other services must hear about it. The on-call engineer trusts the relay's count of
    published events.
  ru: >-
    Поддержка меняет ticket-42, и об этом должны узнать другие сервисы. Дежурный верит счётчику отправленных событий в
    relay.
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
  ticket-service:
    database: tickets
    formerly: W1
    listing: |
      INSERT INTO outbox (event_id, ticket_id) VALUES (:event_id, :ticket_id)
  relay: { database: tickets, formerly: R1 }
invariants:
  - no-lost-event
  - drained

steps:
  - ticket-service: INSERT INTO outbox (event_id, ticket_id) VALUES ('event-ticket-900', 'ticket-42')
    say:
      en: The relay of this outbox uses an asynchronous producer.
      ru: Relay этого outbox использует асинхронный продюсер.

branches:
  broker-is-down:
    title: { en: "early mark, the broker is down", ru: "отметка до ack, брокер недоступен" }
    steps:
      - broker: down
      - relay: SELECT seq, event_id, ticket_id FROM outbox WHERE published_at IS NULL ORDER BY seq
        as: row
        expect: { rows: [[1, event-ticket-900, ticket-42]] }
      - relay:
          { enqueue: { topic: tickets.status.v1, key: "${row.ticket_id}", value: { event_id: "${row.event_id}" } } }
        as: queued
        ask:
          question:
            en: >-
              The broker is down. relay already knows the topic's partitions and calls the asynchronous produce. What does
              the call do?
            ru: Брокер недоступен. Метаданные топика у relay уже есть, и он вызывает асинхронный produce. Что сделает вызов?
          answers:
            - { en: It fails at once with a connection error, ru: Сразу вернёт ошибку соединения }
            - { en: It returns at once without an error, ru: Сразу завершится без ошибки }
            - { en: It blocks until the broker is back, ru: "Повиснет, пока брокер не поднимется" }
          right: 2
          because:
            en: The call only puts the record into a queue in relay's memory.
            ru: Он только кладёт запись в очередь в памяти relay.
      - relay: BEGIN
      - relay: UPDATE outbox SET published_at = now() WHERE seq = ${row.seq}
        expect: { count: 1 }
        say:
          en: relay saw no error, so it counts the event as published.
          ru: Ошибки не было, и relay считает событие отправленным.
      - relay: UPDATE metrics SET value = value + 1 WHERE name = 'sent'
      - relay: COMMIT
      - relay: { nack: queued }
        expect: { error: REQUEST_TIMED_OUT }
        say:
          en: The send times out. The error goes to a callback that relay ignores.
          ru: Отправка падает по таймауту. Ошибка приходит в callback, но relay её игнорирует.
      - broker: up
      - relay: SELECT seq, event_id, ticket_id FROM outbox WHERE published_at IS NULL ORDER BY seq
        expect: { rows: [] }
        ask:
          question:
            en: The broker is back, and relay polls the outbox. Will it send the event again?
            ru: Брокер поднялся, relay опрашивает outbox. Отправит ли он событие заново?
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
      - relay: SELECT seq, event_id, ticket_id FROM outbox WHERE published_at IS NULL ORDER BY seq
        as: row
        expect: { rows: [[1, event-ticket-900, ticket-42]] }
      - relay:
          { enqueue: { topic: tickets.status.v1, key: "${row.ticket_id}", value: { event_id: "${row.event_id}" } } }
        as: queued
      - relay: BEGIN
      - relay: UPDATE outbox SET published_at = now() WHERE seq = ${row.seq}
        expect: { count: 1 }
      - relay: UPDATE metrics SET value = value + 1 WHERE name = 'sent'
      - relay: COMMIT
      - relay: { ack: queued }
        expect: { error: TOPIC_AUTHORIZATION_FAILED, server: refused }
        ask:
          question:
            en: >-
              relay has lost write access to the topic, so the broker will refuse the queued record. relay ignores the
              callback. Where will the failure show?
            ru: >-
              У relay отобрали право писать в топик, и брокер отклонит запись из очереди. relay игнорирует callback. Где будет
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
            en: relay committed both before the broker answered. Only the callback gets the error.
            ru: relay обновил их ещё до ответа брокера, а ошибка приходит только в callback.
      - broker: { accept: { topic: tickets.status.v1 } }
      - relay: SELECT seq, event_id, ticket_id FROM outbox WHERE published_at IS NULL ORDER BY seq
        expect: { rows: [] }
        say:
          en: The permission is back, but the row is marked, so relay will not resend it.
          ru: Права вернули, но строка отмечена, и повторять отправку relay не будет.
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
      - relay: SELECT seq, event_id, ticket_id FROM outbox WHERE published_at IS NULL ORDER BY seq
        as: row
        expect: { rows: [[1, event-ticket-900, ticket-42]] }
      - relay:
          { enqueue: { topic: tickets.status.v1, key: "${row.ticket_id}", value: { event_id: "${row.event_id}" } } }
        as: queued
      - relay: BEGIN
      - relay: UPDATE outbox SET published_at = now() WHERE seq = ${row.seq}
        expect: { count: 1 }
      - relay: UPDATE metrics SET value = value + 1 WHERE name = 'sent'
      - relay: COMMIT
      - crash: relay
      - restart: relay
      - relay: SELECT seq, event_id, ticket_id FROM outbox WHERE published_at IS NULL ORDER BY seq
        expect: { rows: [] }
      - check: { log: { tickets.status.v1: { 0: [] } } }
        ask:
          question:
            en: >-
              The broker was up all the time. relay crashed with the record in its producer's queue and has restarted. Is
              the event in Kafka?
            ru: >-
              Брокер всё время работал. relay упал, пока запись лежала в очереди продюсера, и перезапустился. Есть ли
              событие в Kafka?
          answers:
            - { en: "No, the queue was lost with the process", ru: "Нет, очередь пропала вместе с процессом" }
            - en: "Yes, the producer sent its queue after the restart"
              ru: "Да, после рестарта продюсер дослал очередь"
            - { en: "Yes, relay's COMMIT flushed the queue", ru: "Да, очередь ушла брокеру при COMMIT" }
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
    actors:
      relay:
        listing: |
          SELECT seq, event_id, ticket_id FROM outbox
            WHERE published_at IS NULL ORDER BY seq
          for each row
            send to tickets.status.v1 key :ticket_id
            BEGIN
            UPDATE outbox SET published_at = now() WHERE seq = :seq
            UPDATE metrics SET value = value + 1 WHERE name = 'sent'
            COMMIT
          end
    steps:
      - broker: down
      - relay: SELECT seq, event_id, ticket_id FROM outbox WHERE published_at IS NULL ORDER BY seq
        as: row
        expect: { rows: [[1, event-ticket-900, ticket-42]] }
      - relay:
          { enqueue: { topic: tickets.status.v1, key: "${row.ticket_id}", value: { event_id: "${row.event_id}" } } }
        as: queued
      - relay: { nack: queued }
        expect: { error: REQUEST_TIMED_OUT }
        say:
          en: This time relay waits for the result of the send, and gets a timeout.
          ru: На этот раз relay ждёт результат отправки и получает таймаут.
      - broker: up
      - relay: SELECT seq, event_id, ticket_id FROM outbox WHERE published_at IS NULL ORDER BY seq
        as: row
        expect: { rows: [[1, event-ticket-900, ticket-42]] }
        ask:
          question:
            en: The send has timed out, and the broker is back. How can the event still reach Kafka?
            ru: Отправка упала по таймауту, а брокер уже поднялся. Как событие теперь попадёт в Kafka?
          answers:
            - en: relay selects the row again and resends it
              ru: relay снова выберет строку и отправит её
            - en: The producer resends it from its queue
              ru: Продюсер сам дошлёт его из очереди
            - en: ticket-service has to write it to the outbox again
              ru: ticket-service должен заново записать его в outbox
          right: 1
          because:
            en: The producer dropped the record at the timeout, but without an ack relay left the row unmarked.
            ru: После таймаута продюсер запись выбросил, зато строка без ack осталась неотмеченной.
      - relay:
          { enqueue: { topic: tickets.status.v1, key: "${row.ticket_id}", value: { event_id: "${row.event_id}" } } }
        as: queued
      - relay: { ack: queued }
        expect: { records: [{ event: event-ticket-900, offset: 0 }] }
      - relay: BEGIN
      - relay: UPDATE outbox SET published_at = now() WHERE seq = ${row.seq}
        expect: { count: 1 }
        say:
          en: The ack has arrived, so now it is safe to mark the row.
          ru: Ack получен, теперь строку можно отмечать.
      - relay: UPDATE metrics SET value = value + 1 WHERE name = 'sent'
      - relay: COMMIT
    end:
      tables:
        tickets.outbox: [[1, event-ticket-900, ticket-42, "2026-10-03 09:00:00+00"]]
        tickets.metrics: [[sent, 1]]
      log: { tickets.status.v1: { 0: [event-ticket-900] } }
      violates: []
