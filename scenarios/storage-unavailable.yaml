id: storage-unavailable
title:
  en: A database call fails
  ru: Запрос к базе завершается ошибкой
intro:
  en: >-
    A support agent resolves ticket-42 just as the database of the history service starts to fail. Her manager still
    needs that change in the report.
  ru: >-
    Поддержка решает ticket-42 как раз тогда, когда у сервиса history сбоит база. В отчёт руководителя тикет всё равно
    должен попасть.
teaches:
  en: >-
    After any database error history returns unknown and does not commit the offset. An error before COMMIT stores
    nothing; after a COMMIT timeout the rows may be there despite the rollback. Either way, an idempotent consumer has
    exactly one row after redelivery.
  ru: >-
    При любой ошибке базы history возвращает unknown и не коммитит offset. При ошибке до COMMIT ничего не сохранится, а
    после таймаута COMMIT строки могут остаться, несмотря на rollback. Консьюмер идемпотентен, так что после повторной
    доставки в истории будет одна строка.

databases:
  history: { schema: history }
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
groups:
  history: { topic: tickets.status.v1, reset: earliest, committed: { 1: 0 } }
processes:
  history: { program: history, variant: inbox, group: history, database: history }
invariants:
  - one-row-per-event
  - marker-with-row
  - no-lost-event
  - contiguous-checkpoint
  - honest-outcome
  - repository-contract
  - drained

steps:
  - publisher: { produce: event-ticket-900 }
    say:
      en: "history returns one of three results for a record: applied, already-applied or unknown (success is not confirmed)."
      ru: Для каждой записи history возвращает applied (обработано), already-applied (уже обработано) или unknown (успех не подтверждён).

branches:
  begin:
    title: { en: begin fails, ru: ошибка в begin }
    steps:
      - run: history
        fault: { begin: { error: 53300 } }
        expect:
          outcome: unknown
          tables: { history.inbox: [], history.history_events: [] }
          offsets: { history: { tickets.status.v1: { 1: 0 } } }
        ask:
          question:
            en: PostgreSQL has no free connections, so begin will fail. What will history do?
            ru: У PostgreSQL кончились соединения, и begin вернёт ошибку. Что сделает history?
          answers:
            - { en: Return unknown and commit the offset, ru: Вернёт unknown и закоммитит offset }
            - { en: Return applied and store the event later, ru: "Вернёт applied, а событие сохранит позже" }
            - { en: Return unknown and leave the offset alone, ru: Вернёт unknown и не тронет offset }
          right: 3
          because:
            en: Committing the offset would lose the event. No transaction has started, so no rollback is needed.
            ru: Иначе событие бы потерялось. Транзакция не началась, так что rollback не нужен.
      - restart: history
      - run: history
        expect: { outcome: applied }
        say:
          en: The database is back. The offset has not moved, so the event is not lost.
          ru: База снова доступна. Offset не сдвинулся, поэтому событие не потерялось.
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
      offsets:
        history: { tickets.status.v1: { 1: 1 } }
      violates:
        inbox: []
        unknown-advances: [no-lost-event, contiguous-checkpoint]
        wrapped-error: [repository-contract]
  try-inbox:
    title: { en: tryInbox fails, ru: ошибка в tryInbox }
    steps:
      - run: history
        fault: { tryInbox: { error: 57014 } }
        expect:
          outcome: unknown
          tables: { history.inbox: [], history.history_events: [] }
          offsets: { history: { tickets.status.v1: { 1: 0 } } }
        ask:
          question:
            en: PostgreSQL will cancel the INSERT of tryInbox after a statement timeout. What will history do?
            ru: PostgreSQL прервёт INSERT в tryInbox по таймауту. Что сделает history?
          answers:
            - { en: Roll back and return unknown, ru: Сделает rollback и вернёт unknown }
            - { en: Roll back and return already-applied, ru: Сделает rollback и вернёт already-applied }
            - { en: Store the row without a marker, ru: Запишет строку без маркера }
          right: 1
          because:
            en: "An error is not the same as false: history does not know whether the event is new."
            ru: "Ошибка и false — разные ответы: history так и не узнал, новое ли это событие."
      - restart: history
      - run: history
        expect: { outcome: applied }
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
      offsets:
        history: { tickets.status.v1: { 1: 1 } }
      violates:
        inbox: []
        unknown-advances: [no-lost-event, contiguous-checkpoint]
        wrapped-error: [repository-contract]
        no-rollback: [repository-contract]
  save-history:
    title: { en: saveHistory fails, ru: ошибка в saveHistory }
    steps:
      - run: history
        fault: { saveHistory: { error: 53100 } }
        expect:
          outcome: unknown
          tables: { history.inbox: [], history.history_events: [] }
          offsets: { history: { tickets.status.v1: { 1: 0 } } }
      - restart: history
      - run: history
        expect: { outcome: applied }
        ask:
          question:
            en: The disk has space again. In the failed attempt tryInbox returned true. What will it return now?
            ru: Место на диске освободили. В неудачной попытке tryInbox вернул true. Что он вернёт теперь?
          answers:
            - { en: "False: it has seen this event", ru: "False: это событие уже было" }
            - { en: "True: the event counts as new", ru: "True: событие считается новым" }
            - { en: "An error: the key already exists", ru: "Ошибку: такой ключ уже есть" }
          right: 2
          because:
            en: The marker was rolled back with the rest of the transaction.
            ru: Маркер откатился вместе со всей транзакцией.
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
      offsets:
        history: { tickets.status.v1: { 1: 1 } }
      violates:
        inbox: []
        unknown-advances: [no-lost-event, contiguous-checkpoint]
        wrapped-error: [repository-contract]
        no-rollback: [repository-contract]
        split-inbox-first: [marker-with-row, no-lost-event, honest-outcome]
  commit-timeout:
    title: { en: commit times out, ru: таймаут commit }
    steps:
      - run: history
        fault: { commit: { kind: lost-reply, connection: kept } }
        expect: { outcome: unknown }
        ask:
          question:
            en: >-
              PostgreSQL will commit, but history will time out waiting for the reply and send a rollback on the same
              connection. What will the tables hold?
            ru: >-
              PostgreSQL выполнит COMMIT, но history не дождётся ответа и отправит rollback по тому же соединению. Что
              останется в таблицах?
          answers:
            - { en: Neither the marker nor the row, ru: "Ни маркера, ни строки" }
            - { en: "The marker, but not the row", ru: Маркер без строки }
            - { en: Both the marker and the row, ru: "И маркер, и строка" }
          right: 3
          because:
            en: The transaction ended with COMMIT, so the rollback has nothing to undo.
            ru: Транзакция уже закоммичена, и rollback её не отменит.
      - check:
          tables:
            history.inbox: [[event-ticket-900]]
            history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
          offsets: { history: { tickets.status.v1: { 1: 0 } } }
        say:
          en: >-
            The rollback succeeded, and both rows are still there. A rollback after a COMMIT error does not prove that
            nothing was stored.
          ru: >-
            Rollback прошёл без ошибки, а обе строки на месте. После ошибки COMMIT успешный rollback ещё не значит, что
            в базе пусто.
      - restart: history
      - run: history
        expect: { outcome: already-applied }
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
      offsets:
        history: { tickets.status.v1: { 1: 1 } }
      violates:
        inbox: []
        unknown-advances: [contiguous-checkpoint]
        wrapped-error: [repository-contract]
        no-rollback: [repository-contract]
        split-inbox-first: [marker-with-row, no-lost-event, honest-outcome]
