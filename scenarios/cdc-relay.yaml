id: cdc-relay
title:
  en: The relay reads the WAL instead of polling
  ru: Relay читает WAL вместо опроса таблицы
intro:
  en: >-
    After a polling relay lost an event, the team switched to change data capture. Now two agents update ticket-42 and
    ticket-7 at once, and history needs both changes.
  ru: >-
    Relay с опросом таблицы потерял событие, и команда перешла на CDC. Теперь поддержка одновременно меняет ticket-42 и
    ticket-7, и в истории нужны оба перехода.
teaches:
  en: >-
    With change data capture (CDC), a replication slot delivers rows in commit order, so a late commit is not skipped.
    After a crash the unconfirmed events are redelivered. A recreated slot misses the unread events that were committed
    before it existed.
  ru: >-
    При CDC (change data capture) слот репликации отдаёт строки в порядке коммитов, поэтому поздний commit не теряется.
    Если relay упадёт, неподтверждённые события придут снова. А если слот пересоздать, непрочитанные события в него уже
    не попадут.

databases:
  tickets: { schema: tickets }
  history: { schema: history }
topics:
  tickets.status.v1: { partitions: 1 }
groups:
  history: { topic: tickets.status.v1, reset: earliest, committed: { 0: 0 } }
processes:
  relay: { program: relay, variant: cdc, database: tickets, topic: tickets.status.v1 }
  history: { program: history, variant: inbox, group: history, database: history }
actors:
  long-request:
    database: tickets
    formerly: W1
    listing: |
      BEGIN
      INSERT INTO outbox (event_id, ticket_id, payload)
        VALUES (:event_id, :ticket_id, :payload)
      COMMIT
  quick-request:
    database: tickets
    formerly: W2
    listing: |
      INSERT INTO outbox (event_id, ticket_id, payload)
        VALUES (:event_id, :ticket_id, :payload)
invariants:
  - no-lost-event
  - no-phantom-event
  - one-row-per-event
  - drained

steps:
  - long-request: BEGIN
  - long-request: |
      INSERT INTO outbox (event_id, ticket_id, payload) VALUES ('event-ticket-900', 'ticket-42',
        '{"event_id": "event-ticket-900", "ticket_id": "ticket-42", "from_status": "open", "to_status": "resolved", "changed_at": "2026-10-03T08:00:00Z"}')
  - quick-request: |
      INSERT INTO outbox (event_id, ticket_id, payload) VALUES ('event-ticket-700', 'ticket-7',
        '{"event_id": "event-ticket-700", "ticket_id": "ticket-7", "from_status": "open", "to_status": "closed", "changed_at": "2026-10-03T08:00:30Z"}')
    say:
      en: long-request holds seq 1 in an open transaction. quick-request gets seq 2 and commits at once.
      ru: long-request получил seq 1 и держит транзакцию. quick-request получает seq 2 и сразу коммитит.

branches:
  commit-order:
    title: { en: the lower seq commits later, ru: меньший seq коммитится позже }
    steps:
      - run: relay
        expect: { log: { tickets.status.v1: { 0: [event-ticket-700] } } }
        say:
          en: >-
            This is change data capture (CDC), as in Debezium. The relay reads the write-ahead log (WAL) through a
            replication slot. It does not set published_at: it confirms its position to the slot.
          ru: >-
            Это CDC (change data capture), как в Debezium: relay читает журнал PostgreSQL (WAL) через слот репликации.
            Строки он не отмечает, а подтверждает слоту позицию, до которой всё отправил.
      - long-request: COMMIT
      - run: relay
        expect: { log: { tickets.status.v1: { 0: [event-ticket-700, event-ticket-900] } } }
        ask:
          question:
            en: >-
              Row 1 was inserted first, but the relay has already sent row 2 and confirmed its position. What will the
              slot deliver now?
            ru: Строку 1 вставили первой, но relay уже отправил строку 2 и подтвердил позицию. Что теперь отдаст слот?
          answers:
            - { en: "Nothing: the position is past row 1", ru: "Ничего: позиция уже дальше строки 1" }
            - { en: "Row 1, as the next transaction", ru: Строку 1 как следующую транзакцию }
            - { en: "Both rows, this time in seq order", ru: "Обе строки, теперь по порядку seq" }
          right: 2
          because:
            en: The slot follows the order of commits, not of INSERTs, and long-request committed second.
            ru: Слот идёт по порядку COMMIT, а не INSERT, и long-request закоммитил вторым.
      - run: { process: history, until: idle }
        expect: { outcome: applied }
    end:
      tables:
        tickets.tickets: []
        tickets.outbox:
          - { seq: 1, event_id: event-ticket-900, published_at: ~ }
          - { seq: 2, event_id: event-ticket-700, published_at: ~ }
        history.inbox: [[event-ticket-700], [event-ticket-900]]
        history.history_events:
          - [event-ticket-700, ticket-7, open, closed, "2026-10-03 08:00:30+00"]
          - [event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]
      log: { tickets.status.v1: { 0: [event-ticket-700, event-ticket-900] } }
      offsets: { history: { tickets.status.v1: { 0: 2 } } }
      ledger: []
      violates: []
  crash:
    title: { en: the relay crashes before it confirms, ru: "relay падает, не подтвердив позицию" }
    steps:
      - long-request: COMMIT
      - run: relay
        fault: { confirm: { kind: crash-before, occurrence: 2 } }
        expect: { log: { tickets.status.v1: { 0: [event-ticket-700, event-ticket-900] } } }
      - restart: relay
      - run: relay
        expect: { log: { tickets.status.v1: { 0: [event-ticket-700, event-ticket-900, event-ticket-900] } } }
        ask:
          question:
            en: Kafka has acknowledged both events. The restarted relay connects to the same slot. What will it get?
            ru: На оба события Kafka ответила ack. После рестарта relay подключается к тому же слоту. Что он получит?
          answers:
            - { en: "Nothing: a slot delivers each change once", ru: "Ничего: слот отдаёт каждое изменение один раз" }
            - { en: "Both events: their published_at is NULL", ru: "Оба события: у них пустой published_at" }
            - { en: "Only event-ticket-900, a second time", ru: "Только event-ticket-900, второй раз" }
          right: 3
          because:
            en: The slot resumes from the confirmed position, so CDC is at-least-once too.
            ru: Слот продолжает с подтверждённой позиции, так что CDC — тоже at-least-once.
      - run: { process: history, until: idle }
        expect: { outcome: already-applied }
    end:
      tables:
        tickets.tickets: []
        tickets.outbox:
          - { seq: 1, event_id: event-ticket-900, published_at: ~ }
          - { seq: 2, event_id: event-ticket-700, published_at: ~ }
        history.inbox: [[event-ticket-700], [event-ticket-900]]
        history.history_events:
          - [event-ticket-700, ticket-7, open, closed, "2026-10-03 08:00:30+00"]
          - [event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]
      log: { tickets.status.v1: { 0: [event-ticket-700, event-ticket-900, event-ticket-900] } }
      offsets: { history: { tickets.status.v1: { 0: 3 } } }
      ledger: []
      violates: []
  slot-recreated:
    title: { en: the slot is lost and recreated, ru: слот потеряли и пересоздали }
    steps:
      - run: relay
        expect: { log: { tickets.status.v1: { 0: [event-ticket-700] } } }
      - long-request: COMMIT
      - recreate-slot: relay
        say:
          en: A failover loses the slot before the relay has read long-request's commit.
          ru: Слот пропал при failover, и relay не успел прочитать транзакцию long-request.
      - quick-request: |
          INSERT INTO outbox (event_id, ticket_id, payload) VALUES ('event-ticket-901', 'ticket-42',
            '{"event_id": "event-ticket-901", "ticket_id": "ticket-42", "from_status": "resolved", "to_status": "closed", "changed_at": "2026-10-03T08:01:00Z"}')
      - run: relay
        expect: { log: { tickets.status.v1: { 0: [event-ticket-700, event-ticket-901] } } }
        ask:
          question:
            en: The relay connects to the new slot and takes no snapshot of the table. Which events will it get?
            ru: Relay подключается к новому слоту, снапшот таблицы он не делает. Какие события он получит?
          answers:
            - { en: "Only 901, the newest event", ru: "Только 901, самое новое" }
            - { en: "900 and 901, the two unsent events", ru: "900 и 901, оба неотправленных" }
            - { en: "All three, from the start of the WAL", ru: "Все три, с начала WAL" }
          right: 1
          because:
            en: A slot starts at the moment it is created. Event 900 stays in the outbox unsent, and the relay sees no error.
            ru: Слот не видит коммитов, сделанных до его создания. Событие 900 в Kafka не попадёт, а relay даже не получит ошибки.
      - run: { process: history, until: idle }
        expect: { outcome: applied }
    end:
      tables:
        tickets.tickets: []
        tickets.outbox:
          - { seq: 1, event_id: event-ticket-900, published_at: ~ }
          - { seq: 2, event_id: event-ticket-700, published_at: ~ }
          - { seq: 3, event_id: event-ticket-901, published_at: ~ }
        history.inbox: [[event-ticket-700], [event-ticket-901]]
        history.history_events:
          - [event-ticket-700, ticket-7, open, closed, "2026-10-03 08:00:30+00"]
          - [event-ticket-901, ticket-42, resolved, closed, "2026-10-03 08:01:00+00"]
      log: { tickets.status.v1: { 0: [event-ticket-700, event-ticket-901] } }
      offsets: { history: { tickets.status.v1: { 0: 2 } } }
      ledger: []
      violates: [no-lost-event]
