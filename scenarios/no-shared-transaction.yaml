id: no-shared-transaction
title:
  en: Two commits, four places to crash
  ru: Два коммита и четыре точки падения
intro:
  en: >-
    A support agent resolves ticket-42 during a deployment that may kill the history service at any moment. The team's
    report must count the ticket exactly once.
  ru: >-
    Поддержка решает ticket-42 во время деплоя, когда сервис history могут убить в любой момент. В отчёт тикет должен
    попасть ровно один раз.
teaches:
  en: >-
    PostgreSQL and Kafka share no transaction: a crash can happen before, between or after the two commits. history
    commits the offset last, so the event is not lost (at-least-once delivery), and its inbox prevents a second row
    (deduplication).
  ru: >-
    Общей транзакции у PostgreSQL и Kafka нет: процесс может упасть до обоих коммитов, между ними или после. Событие не
    теряется, потому что offset коммитится последним (at-least-once), а от дубля защищает дедупликация через inbox.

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
      en: "history needs two commits: the rows in PostgreSQL, then the offset in Kafka."
      ru: "history должен закоммитить сначала строки в PostgreSQL, потом offset в Kafka."

branches:
  before-sql-commit:
    title: { en: crash before the SQL commit, ru: падение до COMMIT в базе }
    steps:
      - run: history
        fault: { commit: crash-before }
        expect:
          tables: { history.inbox: [], history.history_events: [] }
          offsets: { history: { tickets.status.v1: { 1: 0 } } }
        ask:
          question:
            en: history will insert the marker and the row, then crash just before COMMIT. What will the tables hold?
            ru: history вставит маркер и строку, но упадёт прямо перед COMMIT. Что останется в таблицах?
          answers:
            - { en: Neither the marker nor the row, ru: "Ни маркера, ни строки" }
            - { en: "The marker, but not the row", ru: Маркер без строки }
            - { en: Both the marker and the row, ru: "И маркер, и строка" }
          right: 1
          because:
            en: PostgreSQL rolls back the whole transaction when the connection closes.
            ru: Соединение закрылось, и PostgreSQL откатил всю транзакцию.
      - restart: history
      - run: history
        expect: { outcome: applied }
        say:
          en: Neither commit happened, so history simply starts over.
          ru: Ни один коммит не прошёл, и history просто начинает заново.
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
      offsets: { history: { tickets.status.v1: { 1: 1 } } }
      lag: { history: { tickets.status.v1: { 1: 0 } } }
      violates:
        inbox: []
        no-inbox: [marker-with-row]
        split-inbox-first: []
        offset-first: [no-lost-event, contiguous-checkpoint]
  after-sql-commit:
    title: { en: crash after the SQL commit, ru: падение после COMMIT в базе }
    steps:
      - run: history
        fault: { commit: crash-after }
        expect:
          tables:
            history.inbox: [[event-ticket-900]]
            history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
          offsets: { history: { tickets.status.v1: { 1: 0 } } }
      - restart: history
        ask:
          question:
            en: PostgreSQL has committed the event. Where will history continue after a restart?
            ru: В PostgreSQL событие закоммичено. Откуда history продолжит после рестарта?
          answers:
            - { en: "From offset 1: the event is stored", ru: "С offset 1: событие уже сохранено" }
            - { en: "From offset 1: Kafka has delivered offset 0", ru: "С offset 1: запись 0 Kafka уже отдала" }
            - { en: "From offset 0: the group has not moved", ru: "С offset 0: группа не сдвинулась" }
          right: 3
          because:
            en: A commit in PostgreSQL does not change the committed offset in Kafka.
            ru: Коммит в PostgreSQL никак не влияет на offset в Kafka.
      - run: history
        expect: { outcome: already-applied }
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
      offsets: { history: { tickets.status.v1: { 1: 1 } } }
      lag: { history: { tickets.status.v1: { 1: 0 } } }
      violates:
        inbox: []
        no-inbox: [one-row-per-event, marker-with-row]
        split-inbox-first: [marker-with-row, no-lost-event, honest-outcome]
        offset-first: [contiguous-checkpoint]
  before-offset-commit:
    title: { en: crash before the offset commit, ru: падение до коммита offset }
    steps:
      - run: history
        fault: { commit-offset: crash-before }
        expect:
          outcome: applied
          tables:
            history.inbox: [[event-ticket-900]]
            history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
          offsets: { history: { tickets.status.v1: { 1: 0 } } }
        say:
          en: history gets the reply to COMMIT, but still crashes between the two commits.
          ru: history получает ответ на COMMIT, но всё равно падает между двумя коммитами.
      - restart: history
      - run: history
        expect: { outcome: already-applied }
        ask:
          question:
            en: history returned applied before the crash. The record comes again. How will history know that it is handled?
            ru: До падения history успел вернуть applied. Запись приходит снова. Как он поймёт, что она уже обработана?
          answers:
            - { en: From the group's committed offset, ru: По закоммиченному offset группы }
            - { en: From the marker in the inbox table, ru: По маркеру в таблице inbox }
            - { en: From a redelivery flag on the record, ru: По флагу повторной доставки в записи }
          right: 2
          because:
            en: The offset was not committed, and Kafka records have no redelivery flag.
            ru: Offset не закоммичен, а флага повторной доставки у записей Kafka нет.
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
      offsets: { history: { tickets.status.v1: { 1: 1 } } }
      lag: { history: { tickets.status.v1: { 1: 0 } } }
      violates:
        inbox: []
        no-inbox: [one-row-per-event, marker-with-row]
        split-inbox-first: []
        offset-first: [contiguous-checkpoint]
  after-offset-commit:
    title: { en: crash after the offset commit, ru: падение после коммита offset }
    steps:
      - run: history
        fault: { commit-offset: crash-after }
        expect:
          outcome: applied
          tables:
            history.inbox: [[event-ticket-900]]
            history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
          offsets: { history: { tickets.status.v1: { 1: 1 } } }
      - restart: history
        ask:
          question:
            en: history crashed before Kafka's reply to the offset commit arrived. Where will it continue after a restart?
            ru: history упал, не дождавшись ответа Kafka на коммит offset. Откуда он продолжит после рестарта?
          answers:
            - { en: "From offset 1: the commit counts anyway", ru: "С offset 1: коммит всё равно в силе" }
            - { en: "From offset 0: the commit was not confirmed", ru: "С offset 0: коммит без ответа не считается" }
          right: 1
          because:
            en: Kafka stores the offset before it replies. Both commits are done.
            ru: Kafka сначала сохраняет offset, а потом отвечает. Оба коммита прошли.
      - run: history
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
      offsets: { history: { tickets.status.v1: { 1: 1 } } }
      lag: { history: { tickets.status.v1: { 1: 0 } } }
      violates:
        inbox: []
        no-inbox: [marker-with-row]
        split-inbox-first: []
        offset-first: [no-lost-event, contiguous-checkpoint]
