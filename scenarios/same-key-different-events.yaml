id: same-key-different-events
title:
  en: The same key, different events
  ru: Один ключ, разные события
intro:
  en: >-
    Support agents make three changes to two tickets, and one event is sent twice. Their manager needs each change in
    the history exactly once.
  ru: >-
    Поддержка трижды меняет статусы двух тикетов, и одно событие уходит дважды. Руководителю нужна история без пропусков
    и дублей.
teaches:
  en: >-
    Different events can share a record key, a ticket_id or a partition. A consumer that deduplicates by one of these
    drops new events without an error. Only the event_id identifies an event, so use it as the deduplication key.
  ru: >-
    Ключ записи, ticket_id и партиция у разных событий могут совпадать. Если искать дубли по ним, новые события
    пропадают без единой ошибки. Ключом дедупликации должен быть event_id.

databases:
  history:
    schema: |
      CREATE TABLE inbox (dedup_key text PRIMARY KEY);
      CREATE TABLE history_events (event_id text NOT NULL, ticket_id text NOT NULL);
    roles: { effect: history_events }
topics:
  tickets.status.v1: { partitions: 3 }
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
  event-ticket-901:
    topic: tickets.status.v1
    key: ticket-42
    value:
      event_id: event-ticket-901
      ticket_id: ticket-42
      from_status: resolved
      to_status: closed
      changed_at: "2026-10-03T08:01:00Z"
  event-ticket-950:
    topic: tickets.status.v1
    key: ticket-50
    value:
      event_id: event-ticket-950
      ticket_id: ticket-50
      from_status: open
      to_status: resolved
      changed_at: "2026-10-03T08:02:00Z"
groups:
  history: { topic: tickets.status.v1, reset: earliest, committed: { 1: 0 } }
actors:
  history:
    database: history
    group: history
    partitions: [1]
    formerly: C1
    listing: |
      WITH mark AS (
        INSERT INTO inbox VALUES (:key)
        ON CONFLICT DO NOTHING RETURNING 1
      )
      INSERT INTO history_events SELECT :event_id, :ticket_id FROM mark
      commit offset  -- once per batch
invariants:
  - one-row-per-event
  - no-lost-event
  - contiguous-checkpoint
  - honest-outcome
  - drained

steps:
  - publisher: { produce: event-ticket-900 }
  - publisher: { produce: event-ticket-901 }
    say:
      en: Events 900 and 901 belong to ticket-42, so they share a key and a partition.
      ru: "События 900 и 901 относятся к ticket-42: у них общие ключ и партиция."
  - publisher: { produce: event-ticket-950 }
    say:
      en: This one belongs to ticket-50, whose key maps to the same partition.
      ru: Это уже ticket-50, но его ключ попадает в ту же партицию.
  - publisher: { produce: event-ticket-900 }
    expect: { records: [{ event: event-ticket-900, partition: 1, offset: 3 }] }
    say:
      en: The publisher retries, as it does when an outbox row is left unmarked.
      ru: "Паблишер повторяет отправку: так бывает, если он не отметил строку outbox."
  - history: fetch
    as: batch
    expect: { records: [event-ticket-900, event-ticket-901, event-ticket-950, event-ticket-900] }
    say:
      en: >-
        For each record, history inserts a marker into inbox. The same statement adds a history row, but only if
        the marker is new.
      ru: >-
        Для каждой записи history вставляет маркер в inbox. Тот же запрос добавляет строку истории, но только если
        маркер новый.

branches:
  key:
    title: { en: dedup by record key, ru: дедупликация по ключу записи }
    steps:
      - history: |
          WITH mark AS (INSERT INTO inbox VALUES (${batch.0.key}) ON CONFLICT DO NOTHING RETURNING 1)
          INSERT INTO history_events SELECT ${batch.0.event}, ${batch.0.value.ticket_id} FROM mark
        concludes: { outcome: applied, record: "${batch.0}" }
        expect: { count: 1 }
      - history: |
          WITH mark AS (INSERT INTO inbox VALUES (${batch.1.key}) ON CONFLICT DO NOTHING RETURNING 1)
          INSERT INTO history_events SELECT ${batch.1.event}, ${batch.1.value.ticket_id} FROM mark
        concludes: { outcome: already-applied, record: "${batch.1}" }
        expect: { count: 0 }
        ask:
          question:
            en: history uses the record key as the marker. What will happen to event 901?
            ru: Маркером служит ключ записи. Что будет с событием 901?
          answers:
            - { en: history stores it in a second row, ru: history сохранит его второй строкой }
            - { en: history drops it as a duplicate, ru: history отбросит его как дубль }
            - { en: history gets a unique violation, ru: history получит ошибку уникальности }
          right: 2
          because:
            en: The event is new, but event 900 has already put ticket-42 into inbox.
            ru: Событие новое, но ticket-42 уже лежит в inbox после события 900.
      - history: |
          WITH mark AS (INSERT INTO inbox VALUES (${batch.2.key}) ON CONFLICT DO NOTHING RETURNING 1)
          INSERT INTO history_events SELECT ${batch.2.event}, ${batch.2.value.ticket_id} FROM mark
        concludes: { outcome: applied, record: "${batch.2}" }
        expect: { count: 1 }
      - history: |
          WITH mark AS (INSERT INTO inbox VALUES (${batch.3.key}) ON CONFLICT DO NOTHING RETURNING 1)
          INSERT INTO history_events SELECT ${batch.3.event}, ${batch.3.value.ticket_id} FROM mark
        concludes: { outcome: already-applied, record: "${batch.3}" }
        expect: { count: 0 }
        say:
          en: This is the real duplicate. history gets the same result as for event 901.
          ru: А вот это настоящий дубль. Результат тот же, что и для нового события 901.
      - history: { commit-offset: 4 }
    end:
      tables:
        history.inbox: [[ticket-42], [ticket-50]]
        history.history_events: [[event-ticket-900, ticket-42], [event-ticket-950, ticket-50]]
      log:
        tickets.status.v1:
          0: []
          1: [event-ticket-900, event-ticket-901, event-ticket-950, event-ticket-900]
          2: []
      offsets: { history: { tickets.status.v1: { 0: "-", 1: 4, 2: "-" } } }
      lag: { history: { tickets.status.v1: { 1: 0 } } }
      violates: [no-lost-event, honest-outcome]
  ticket:
    title: { en: dedup by ticket_id, ru: дедупликация по ticket_id }
    actors:
      history:
        listing: |
          WITH mark AS (
            INSERT INTO inbox VALUES (:ticket_id)
            ON CONFLICT DO NOTHING RETURNING 1
          )
          INSERT INTO history_events SELECT :event_id, :ticket_id FROM mark
          commit offset  -- once per batch
    steps:
      - history: |
          WITH mark AS (INSERT INTO inbox VALUES (${batch.0.value.ticket_id}) ON CONFLICT DO NOTHING RETURNING 1)
          INSERT INTO history_events SELECT ${batch.0.event}, ${batch.0.value.ticket_id} FROM mark
        concludes: { outcome: applied, record: "${batch.0}" }
        expect: { count: 1 }
      - history: |
          WITH mark AS (INSERT INTO inbox VALUES (${batch.1.value.ticket_id}) ON CONFLICT DO NOTHING RETURNING 1)
          INSERT INTO history_events SELECT ${batch.1.event}, ${batch.1.value.ticket_id} FROM mark
        concludes: { outcome: already-applied, record: "${batch.1}" }
        expect: { count: 0 }
        ask:
          question:
            en: history uses the ticket_id from the payload as the marker. Will it store event 901?
            ru: Маркером служит ticket_id из payload. Сохранит ли history событие 901?
          answers:
            - { en: "Yes, next to event 900", ru: "Да, рядом с событием 900" }
            - { en: "Yes, in place of event 900", ru: "Да, вместо события 900" }
            - { en: "No, it mistakes it for a duplicate", ru: "Нет, примет его за дубль" }
          right: 3
          because:
            en: All events of a ticket have the same ticket_id.
            ru: У всех событий тикета один и тот же ticket_id.
      - history: |
          WITH mark AS (INSERT INTO inbox VALUES (${batch.2.value.ticket_id}) ON CONFLICT DO NOTHING RETURNING 1)
          INSERT INTO history_events SELECT ${batch.2.event}, ${batch.2.value.ticket_id} FROM mark
        concludes: { outcome: applied, record: "${batch.2}" }
        expect: { count: 1 }
      - history: |
          WITH mark AS (INSERT INTO inbox VALUES (${batch.3.value.ticket_id}) ON CONFLICT DO NOTHING RETURNING 1)
          INSERT INTO history_events SELECT ${batch.3.event}, ${batch.3.value.ticket_id} FROM mark
        concludes: { outcome: already-applied, record: "${batch.3}" }
        expect: { count: 0 }
      - history: { commit-offset: 4 }
    end:
      tables:
        history.inbox: [[ticket-42], [ticket-50]]
        history.history_events: [[event-ticket-900, ticket-42], [event-ticket-950, ticket-50]]
      log:
        tickets.status.v1:
          0: []
          1: [event-ticket-900, event-ticket-901, event-ticket-950, event-ticket-900]
          2: []
      offsets: { history: { tickets.status.v1: { 0: "-", 1: 4, 2: "-" } } }
      lag: { history: { tickets.status.v1: { 1: 0 } } }
      violates: [no-lost-event, honest-outcome]
  partition:
    title: { en: dedup by partition, ru: дедупликация по партиции }
    actors:
      history:
        listing: |
          WITH mark AS (
            INSERT INTO inbox VALUES (:partition)
            ON CONFLICT DO NOTHING RETURNING 1
          )
          INSERT INTO history_events SELECT :event_id, :ticket_id FROM mark
          commit offset  -- once per batch
    steps:
      - history: |
          WITH mark AS (INSERT INTO inbox VALUES (${batch.0.partition}) ON CONFLICT DO NOTHING RETURNING 1)
          INSERT INTO history_events SELECT ${batch.0.event}, ${batch.0.value.ticket_id} FROM mark
        concludes: { outcome: applied, record: "${batch.0}" }
        expect: { count: 1 }
      - history: |
          WITH mark AS (INSERT INTO inbox VALUES (${batch.1.partition}) ON CONFLICT DO NOTHING RETURNING 1)
          INSERT INTO history_events SELECT ${batch.1.event}, ${batch.1.value.ticket_id} FROM mark
        concludes: { outcome: already-applied, record: "${batch.1}" }
        expect: { count: 0 }
      - history: |
          WITH mark AS (INSERT INTO inbox VALUES (${batch.2.partition}) ON CONFLICT DO NOTHING RETURNING 1)
          INSERT INTO history_events SELECT ${batch.2.event}, ${batch.2.value.ticket_id} FROM mark
        concludes: { outcome: already-applied, record: "${batch.2}" }
        expect: { count: 0 }
        ask:
          question:
            en: history uses the partition number as the marker. Will it store event 950, the first one of ticket-50?
            ru: Маркером служит номер партиции. Сохранит ли history событие 950, первое у ticket-50?
          answers:
            - { en: "No, its marker is already in inbox", ru: "Нет, такой маркер в inbox уже есть" }
            - { en: "Yes, a new ticket gets a new marker", ru: "Да, у нового тикета и маркер новый" }
          right: 1
          because:
            en: A partition holds the events of many tickets, and history keeps only the very first event.
            ru: В партиции лежат события многих тикетов, а history сохраняет только самое первое.
      - history: |
          WITH mark AS (INSERT INTO inbox VALUES (${batch.3.partition}) ON CONFLICT DO NOTHING RETURNING 1)
          INSERT INTO history_events SELECT ${batch.3.event}, ${batch.3.value.ticket_id} FROM mark
        concludes: { outcome: already-applied, record: "${batch.3}" }
        expect: { count: 0 }
      - history: { commit-offset: 4 }
      - check:
          tables: { history.history_events: [[event-ticket-900, ticket-42]] }
          offsets: { history: { tickets.status.v1: { 1: 4 } } }
        say:
          en: history read everything without an error, but stored one event out of three.
          ru: history дочитал партицию без ошибок, а сохранил одно событие из трёх.
    end:
      tables:
        history.inbox: [["1"]]
        history.history_events: [[event-ticket-900, ticket-42]]
      log:
        tickets.status.v1:
          0: []
          1: [event-ticket-900, event-ticket-901, event-ticket-950, event-ticket-900]
          2: []
      offsets: { history: { tickets.status.v1: { 0: "-", 1: 4, 2: "-" } } }
      lag: { history: { tickets.status.v1: { 1: 0 } } }
      violates: [no-lost-event, honest-outcome]
  event-id:
    title: { en: dedup by event_id, ru: дедупликация по event_id }
    actors:
      history:
        listing: |
          WITH mark AS (
            INSERT INTO inbox VALUES (:event_id)
            ON CONFLICT DO NOTHING RETURNING 1
          )
          INSERT INTO history_events SELECT :event_id, :ticket_id FROM mark
          commit offset  -- once per batch
    steps:
      - history: |
          WITH mark AS (INSERT INTO inbox VALUES (${batch.0.event}) ON CONFLICT DO NOTHING RETURNING 1)
          INSERT INTO history_events SELECT ${batch.0.event}, ${batch.0.value.ticket_id} FROM mark
        concludes: { outcome: applied, record: "${batch.0}" }
        expect: { count: 1 }
      - history: |
          WITH mark AS (INSERT INTO inbox VALUES (${batch.1.event}) ON CONFLICT DO NOTHING RETURNING 1)
          INSERT INTO history_events SELECT ${batch.1.event}, ${batch.1.value.ticket_id} FROM mark
        concludes: { outcome: applied, record: "${batch.1}" }
        expect: { count: 1 }
      - history: |
          WITH mark AS (INSERT INTO inbox VALUES (${batch.2.event}) ON CONFLICT DO NOTHING RETURNING 1)
          INSERT INTO history_events SELECT ${batch.2.event}, ${batch.2.value.ticket_id} FROM mark
        concludes: { outcome: applied, record: "${batch.2}" }
        expect: { count: 1 }
      - history: |
          WITH mark AS (INSERT INTO inbox VALUES (${batch.3.event}) ON CONFLICT DO NOTHING RETURNING 1)
          INSERT INTO history_events SELECT ${batch.3.event}, ${batch.3.value.ticket_id} FROM mark
        concludes: { outcome: already-applied, record: "${batch.3}" }
        expect: { count: 0 }
        ask:
          question:
            en: history uses the event_id as the marker. Next is the copy of event 900 at offset 3. What will history do?
            ru: Маркером служит event_id. На очереди копия события 900, offset 3. Что сделает history?
          answers:
            - { en: "Store it: offset 3 is new", ru: "Сохранит: offset 3 ещё не встречался" }
            - { en: "Skip it: its marker is in inbox", ru: "Пропустит: его маркер есть в inbox" }
            - { en: "Store it: the latest marker is different", ru: "Сохранит: последний маркер был другим" }
          right: 2
          because:
            en: Every copy of an event has the same event_id, and no other event has it.
            ru: У копий одного события event_id общий, а у разных событий разный.
      - history: { commit-offset: 4 }
    end:
      tables:
        history.inbox: [[event-ticket-900], [event-ticket-901], [event-ticket-950]]
        history.history_events:
          - [event-ticket-900, ticket-42]
          - [event-ticket-901, ticket-42]
          - [event-ticket-950, ticket-50]
      log:
        tickets.status.v1:
          0: []
          1: [event-ticket-900, event-ticket-901, event-ticket-950, event-ticket-900]
          2: []
      offsets: { history: { tickets.status.v1: { 0: "-", 1: 4, 2: "-" } } }
      lag: { history: { tickets.status.v1: { 1: 0 } } }
      violates: []
