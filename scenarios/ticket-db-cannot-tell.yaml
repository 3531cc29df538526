id: ticket-db-cannot-tell
title:
  en: The consumer asks the ticket database
  ru: Консьюмер ищет ответ в базе тикетов
intro:
  en: >-
    A support agent resolves ticket-42, and its history must show that once. To avoid an inbox, the history team asks
    the ticket database what is already handled.
  ru: >-
    Поддержка решила ticket-42, и в истории нужна ровно одна запись. Чтобы не заводить inbox, команда history узнаёт в
    базе тикетов, что уже обработано.
teaches:
  en: >-
    Only history's own database knows whether history has handled an event. Deduplication by published_at or by the
    ticket's status loses the event in one case and duplicates it in another.
  ru: >-
    Обработал ли history событие, знает только его собственная база. Дедупликация по published_at или по статусу тикета
    в одном случае теряет событие, а в другом создаёт дубль.

databases:
  tickets:
    schema: |
      CREATE TABLE tickets (ticket_id text PRIMARY KEY, status text NOT NULL);
      CREATE TABLE outbox (
        seq          bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        event_id     text   NOT NULL UNIQUE,
        ticket_id    text   NOT NULL,
        published_at timestamptz
      );
    roles: { source: { table: outbox, pending: published_at } }
    rows: { tickets: [[ticket-42, open]] }
  history:
    schema: |
      CREATE TABLE inbox (event_id text PRIMARY KEY);
      CREATE TABLE history_events (event_id text NOT NULL, from_status text NOT NULL, to_status text NOT NULL);
    roles: { effect: history_events }
topics:
  tickets.status.v1: { partitions: 1 }
events:
  event-ticket-900:
    topic: tickets.status.v1
    key: ticket-42
    value:
      event_id: event-ticket-900
      ticket_id: ticket-42
      from_status: open
      to_status: resolved
      changed_at: "2026-10-03T08:00:00Z"
groups:
  history: { topic: tickets.status.v1, reset: earliest, committed: { 0: 0 } }
actors:
  ticket-service:
    database: tickets
    formerly: W1
    listing: |
      BEGIN
      UPDATE tickets SET status = :status WHERE ticket_id = :ticket_id
      INSERT INTO outbox (event_id, ticket_id) VALUES (:event_id, :ticket_id)
      COMMIT
  relay: { database: tickets, formerly: R1 }
  consumer: { sessions: { history: history, tickets: tickets }, group: history, formerly: C1 }
invariants:
  - no-lost-event
  - contiguous-checkpoint
  - honest-outcome

steps:
  - ticket-service: BEGIN
    say:
      en: The ticket and its event are stored in one transaction.
      ru: Тикет и его событие сохраняются в одной транзакции.
  - ticket-service: UPDATE tickets SET status = 'resolved' WHERE ticket_id = 'ticket-42'
    expect: { count: 1 }
  - ticket-service: INSERT INTO outbox (event_id, ticket_id) VALUES ('event-ticket-900', 'ticket-42')
  - ticket-service: COMMIT
  - relay: { produce: event-ticket-900 }
    say:
      en: The event says that ticket-42 has changed, with to_status = resolved.
      ru: "В событии записан новый статус тикета: to_status = resolved."

branches:
  published-at-is-set:
    title: { en: published_at at the first delivery, ru: published_at при первой доставке }
    invariants: [drained]
    steps:
      - relay: UPDATE outbox SET published_at = now() WHERE event_id = 'event-ticket-900'
        expect: { count: 1 }
        say:
          en: Kafka has acknowledged the record, so the publisher marks the outbox row.
          ru: Kafka ответила ack, и паблишер отмечает строку outbox.
      - consumer: fetch
        as: record
        expect: { records: [event-ticket-900] }
      - consumer.tickets: SELECT published_at IS NOT NULL AS handled FROM outbox WHERE event_id = ${record.event}
        expect: { rows: [[t]] }
        concludes: already-applied
        ask:
          question:
            en: >-
              Suppose consumer can read the ticket database and treats an event as handled if published_at is set. What will
              it do with this first delivery?
            ru: >-
              Допустим, consumer ходит в базу тикетов и считает событие обработанным, если published_at заполнен. Что он
              сделает при первой доставке?
          answers:
            - { en: Store the event as a new one, ru: Сохранит событие как новое }
            - { en: Skip the event as already applied, ru: Пропустит событие как обработанное }
          right: 2
          because:
            en: A value in published_at means that Kafka has the event, not that history has it.
            ru: По published_at видно только, что событие дошло до Kafka. Обработал ли его history, там не записано.
      - consumer: { commit-offset: 1 }
      - check:
          tables: { history.history_events: [] }
          offsets: { history: { tickets.status.v1: { 0: 1 } } }
        say:
          en: The group is past the event, and history_events is still empty.
          ru: Группа ушла дальше, а в history_events по-прежнему пусто.
    end:
      tables:
        tickets.tickets: [[ticket-42, resolved]]
        tickets.outbox: [[1, event-ticket-900, ticket-42, "2026-10-03 09:00:00+00"]]
        history.inbox: []
        history.history_events: []
      log: { tickets.status.v1: { 0: [event-ticket-900] } }
      offsets: { history: { tickets.status.v1: { 0: 1 } } }
      violates: [no-lost-event, honest-outcome]
  published-at-is-null:
    title: { en: published_at at a second copy, ru: published_at при второй копии }
    invariants: [one-row-per-event, drained]
    steps:
      - relay: UPDATE outbox SET published_at = now() WHERE event_id = 'event-ticket-900'
        fault: crash-before
      - consumer: fetch
        as: record
        expect: { records: [event-ticket-900] }
      - consumer.tickets: SELECT published_at IS NOT NULL AS handled FROM outbox WHERE event_id = ${record.event}
        expect: { rows: [[f]] }
        say:
          en: consumer treats an event as handled if its published_at is set.
          ru: consumer считает событие обработанным, если published_at заполнен.
      - consumer.history: INSERT INTO history_events VALUES (${record.event}, ${record.value.from_status}, ${record.value.to_status})
        concludes: applied
      - consumer: { commit-offset: 1 }
      - restart: relay
      - relay: SELECT event_id FROM outbox WHERE published_at IS NULL ORDER BY seq
        expect: { rows: [[event-ticket-900]] }
      - relay: { produce: event-ticket-900 }
      - consumer: fetch
        as: record
        expect: { records: [{ event: event-ticket-900, offset: 1 }] }
      - consumer.tickets: SELECT published_at IS NOT NULL AS handled FROM outbox WHERE event_id = ${record.event}
        expect: { rows: [[f]] }
        ask:
          question:
            en: history has stored this event. consumer now checks published_at for the second copy. What will the query say?
            ru: history уже сохранил это событие. Для второй копии consumer снова проверяет published_at. Что покажет запрос?
          answers:
            - { en: "Handled: history has stored the row", ru: "Обработано: строка в базе history уже есть" }
            - { en: "Handled: Kafka has acknowledged the event", ru: "Обработано: Kafka уже ответила ack" }
            - { en: "Not handled: published_at is NULL", ru: "Не обработано: в published_at пока NULL" }
          right: 3
          because:
            en: Only the publisher sets this column, and it has not done so yet.
            ru: Эту колонку заполняет только паблишер, а он ещё не успел.
      - consumer.history: INSERT INTO history_events VALUES (${record.event}, ${record.value.from_status}, ${record.value.to_status})
        concludes: applied
      - consumer: { commit-offset: 2 }
      - relay: UPDATE outbox SET published_at = now() WHERE event_id = 'event-ticket-900'
        expect: { count: 1 }
    end:
      tables:
        tickets.tickets: [[ticket-42, resolved]]
        tickets.outbox: [[1, event-ticket-900, ticket-42, "2026-10-03 09:00:00+00"]]
        history.inbox: []
        history.history_events: [[event-ticket-900, open, resolved], [event-ticket-900, open, resolved]]
      log: { tickets.status.v1: { 0: [event-ticket-900, event-ticket-900] } }
      offsets: { history: { tickets.status.v1: { 0: 2 } } }
      violates: [one-row-per-event]
  state-is-reached:
    title: { en: ticket status at the first delivery, ru: статус тикета при первой доставке }
    invariants: [drained]
    steps:
      - relay: UPDATE outbox SET published_at = now() WHERE event_id = 'event-ticket-900'
      - consumer: fetch
        as: record
        expect: { records: [event-ticket-900] }
      - consumer.tickets: SELECT status = ${record.value.to_status} AS handled FROM tickets WHERE ticket_id = ${record.key}
        expect: { rows: [[t]] }
        concludes: already-applied
        ask:
          question:
            en: >-
              consumer treats an event as handled if the ticket already has the event's to_status. What will it do with this
              first delivery?
            ru: consumer считает событие обработанным, если статус тикета уже равен to_status. Что он сделает при первой доставке?
          answers:
            - { en: Skip the event as already applied, ru: Пропустит событие как обработанное }
            - { en: Store the event as a new one, ru: Сохранит событие как новое }
          right: 1
          because:
            en: The ticket was resolved before the event was even sent. Its status says nothing about history.
            ru: Тикет стал resolved ещё до отправки события, и history тут ни при чём.
      - consumer: { commit-offset: 1 }
      - check:
          tables: { history.history_events: [] }
          offsets: { history: { tickets.status.v1: { 0: 1 } } }
        say:
          en: The group is past the event, and history_events is still empty.
          ru: Группа ушла дальше, а в history_events по-прежнему пусто.
    end:
      tables:
        tickets.tickets: [[ticket-42, resolved]]
        tickets.outbox: [[1, event-ticket-900, ticket-42, "2026-10-03 09:00:00+00"]]
        history.inbox: []
        history.history_events: []
      log: { tickets.status.v1: { 0: [event-ticket-900] } }
      offsets: { history: { tickets.status.v1: { 0: 1 } } }
      violates: [no-lost-event, honest-outcome]
  state-has-moved-on:
    title: { en: ticket status at a redelivery, ru: статус тикета при повторной доставке }
    invariants: [one-row-per-event]
    steps:
      - relay: UPDATE outbox SET published_at = now() WHERE event_id = 'event-ticket-900'
      - ticket-service: BEGIN
      - ticket-service: UPDATE tickets SET status = 'closed' WHERE ticket_id = 'ticket-42'
      - ticket-service: INSERT INTO outbox (event_id, ticket_id) VALUES ('event-ticket-901', 'ticket-42')
      - ticket-service: COMMIT
        say:
          en: The ticket is closed before history reads the first event.
          ru: Тикет закрыли раньше, чем history прочитал первое событие.
      - consumer: fetch
        as: record
        expect: { records: [event-ticket-900] }
      - consumer.tickets: SELECT status = ${record.value.to_status} AS handled FROM tickets WHERE ticket_id = ${record.key}
        expect: { rows: [[f]] }
        say:
          en: consumer treats an event as handled if the ticket has the event's to_status.
          ru: consumer считает событие обработанным, если статус тикета равен to_status.
      - consumer.history: INSERT INTO history_events VALUES (${record.event}, ${record.value.from_status}, ${record.value.to_status})
        concludes: applied
      - consumer: { commit-offset: 1 }
        fault: crash-before
      - restart: consumer
      - consumer: fetch
        as: record
        expect: { records: [event-ticket-900] }
      - consumer.tickets: SELECT status = ${record.value.to_status} AS handled FROM tickets WHERE ticket_id = ${record.key}
        expect: { rows: [[f]] }
        ask:
          question:
            en: history stored this event before the crash. consumer checks the ticket's status again. What will the query say?
            ru: history сохранил это событие до падения. consumer снова проверяет статус тикета. Что покажет запрос?
          answers:
            - { en: "Handled: the ticket has been through resolved", ru: "Обработано: тикет уже побывал в resolved" }
            - { en: "Not handled: the ticket is closed now", ru: "Не обработано: тикет сейчас в closed" }
            - { en: "Handled: history has stored the row", ru: "Обработано: строка в базе history уже есть" }
          right: 2
          because:
            en: history stored the event in its own database, and the ticket database does not show that.
            ru: history сохранил событие в своей базе, а в базе тикетов этого не видно.
      - consumer.history: INSERT INTO history_events VALUES (${record.event}, ${record.value.from_status}, ${record.value.to_status})
        concludes: applied
      - consumer: { commit-offset: 1 }
    end:
      tables:
        tickets.tickets: [[ticket-42, closed]]
        tickets.outbox:
          - [1, event-ticket-900, ticket-42, "2026-10-03 09:00:00+00"]
          - [2, event-ticket-901, ticket-42, ~]
        history.inbox: []
        history.history_events: [[event-ticket-900, open, resolved], [event-ticket-900, open, resolved]]
      log: { tickets.status.v1: { 0: [event-ticket-900] } }
      offsets: { history: { tickets.status.v1: { 0: 1 } } }
      violates: [one-row-per-event]
  own-inbox:
    title: { en: The consumer checks its own inbox, ru: Консьюмер проверяет свой inbox }
    invariants: [one-row-per-event]
    actors:
      consumer:
        listing: |
          WITH mark AS (
            INSERT INTO inbox VALUES (:event_id)
            ON CONFLICT DO NOTHING RETURNING 1
          )
          INSERT INTO history_events
            SELECT :event_id, :from_status, :to_status FROM mark
          commit offset
    steps:
      - relay: UPDATE outbox SET published_at = now() WHERE event_id = 'event-ticket-900'
      - ticket-service: BEGIN
      - ticket-service: UPDATE tickets SET status = 'closed' WHERE ticket_id = 'ticket-42'
      - ticket-service: INSERT INTO outbox (event_id, ticket_id) VALUES ('event-ticket-901', 'ticket-42')
      - ticket-service: COMMIT
        say:
          en: The ticket is closed before history reads the first event.
          ru: Тикет закрыли раньше, чем history прочитал первое событие.
      - consumer: fetch
        as: record
        expect: { records: [event-ticket-900] }
      - consumer.history: |
          WITH mark AS (INSERT INTO inbox VALUES (${record.event}) ON CONFLICT DO NOTHING RETURNING 1)
          INSERT INTO history_events SELECT ${record.event}, ${record.value.from_status}, ${record.value.to_status} FROM mark
        expect: { count: 1 }
        concludes: applied
        say:
          en: consumer ignores the ticket database and stores a marker together with the row.
          ru: В базу тикетов consumer не ходит, а вместе со строкой пишет маркер.
      - consumer: { commit-offset: 1 }
        fault: crash-before
      - restart: consumer
      - consumer: fetch
        as: record
        expect: { records: [event-ticket-900] }
      - consumer.history: |
          WITH mark AS (INSERT INTO inbox VALUES (${record.event}) ON CONFLICT DO NOTHING RETURNING 1)
          INSERT INTO history_events SELECT ${record.event}, ${record.value.from_status}, ${record.value.to_status} FROM mark
        expect: { count: 0 }
        concludes: already-applied
        ask:
          question:
            en: The record comes again, and consumer checks only its own inbox. What will it do?
            ru: Запись пришла снова, и consumer проверяет только свой inbox. Что он сделает?
          answers:
            - { en: "Store the event: its offset was not committed", ru: "Сохранит событие: offset не закоммичен" }
            - { en: "Store the event: the crash undid the marker", ru: "Сохранит событие: падение откатило маркер" }
            - { en: "Skip the event: its marker is in inbox", ru: "Пропустит событие: маркер уже в inbox" }
          right: 3
          because:
            en: The marker and the row were committed together, so the marker proves that the row is stored.
            ru: "Маркер и строка закоммичены вместе: есть маркер — есть и строка."
      - consumer: { commit-offset: 1 }
    end:
      tables:
        tickets.tickets: [[ticket-42, closed]]
        tickets.outbox:
          - [1, event-ticket-900, ticket-42, "2026-10-03 09:00:00+00"]
          - [2, event-ticket-901, ticket-42, ~]
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, open, resolved]]
      log: { tickets.status.v1: { 0: [event-ticket-900] } }
      offsets: { history: { tickets.status.v1: { 0: 1 } } }
      violates: []
