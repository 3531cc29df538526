id: lesson-no-shared-transaction
title:
  en: PostgreSQL and Kafka share no transaction
  ru: У PostgreSQL и Kafka нет общей транзакции
teaches:
  en: "The commit in PostgreSQL and the offset commit in Kafka are two commits. A crash on either side of each leaves both, one or neither; with the inbox and the offset last, every one of these ends can be repaired."
  ru: "Commit в PostgreSQL и подтверждение offset в Kafka — два отдельных коммита. Падение по любую сторону от каждого оставляет оба, один или ни одного; если есть inbox, а offset идёт последним, исправим каждый из этих исходов."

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

branches:
  before-sql-commit:
    title: { en: a crash before the commit in PostgreSQL, ru: падение перед commit в PostgreSQL }
    steps:
      - run: history
        fault: { commit: crash-before }
        expect:
          tables: { history.inbox: [], history.history_events: [] }
          offsets: { history: { tickets.status.v1: { 1: 0 } } }
        say:
          en: "Neither has committed: PostgreSQL rolls back, Kafka was never asked."
          ru: "Не закоммичено ни там ни там: PostgreSQL откатывает, до Kafka дело не дошло."
      - restart: history
      - run: history
        expect: { outcome: applied }
        ask:
          en: Both systems stand where they stood. What happens to the record?
          ru: Обе системы там же, где и были. Что будет с записью?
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
    title: { en: a crash after the commit in PostgreSQL, ru: падение после commit в PostgreSQL }
    steps:
      - run: history
        fault: { commit: crash-after }
        expect:
          tables:
            history.inbox: [[event-ticket-900]]
            history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
          offsets: { history: { tickets.status.v1: { 1: 0 } } }
        say:
          en: PostgreSQL has committed, and nobody is left to tell Kafka.
          ru: PostgreSQL закоммитил, а сообщить об этом Kafka уже некому.
      - restart: history
      - run: history
        expect: { outcome: already-applied }
        ask:
          en: One system is ahead of the other. Which of them decides that the record comes again?
          ru: Одна система опережает другую. Какая из них решает, что запись придёт снова?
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
    title: { en: a crash before the offset commit in Kafka, ru: падение перед подтверждением offset в Kafka }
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
          en: The process still concludes applied and dies then. The two systems cannot tell this from the branch before.
          ru: Процесс ещё успевает сделать вывод applied и падает. Для обеих систем это неотличимо от прошлой ветки.
      - restart: history
      - run: history
        expect: { outcome: already-applied }
        ask:
          en: The conclusion was memory, and memory is gone. What tells the restarted process that the event is handled?
          ru: Вывод был в памяти, и памяти больше нет. Откуда перезапущенный процесс узнает, что событие обработано?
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
    title: { en: a crash after the offset commit in Kafka, ru: падение после подтверждения offset в Kafka }
    steps:
      - run: history
        fault: { commit-offset: crash-after }
        expect:
          outcome: applied
          tables:
            history.inbox: [[event-ticket-900]]
            history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
          offsets: { history: { tickets.status.v1: { 1: 1 } } }
        say:
          en: Both have committed. The process dies before it learns of the second.
          ru: Закоммичено и там и там. Процесс падает, не узнав о втором.
      - restart: history
      - run: history
        ask:
          en: Is there anything left to be repaired?
          ru: Осталось ли что исправлять?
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
