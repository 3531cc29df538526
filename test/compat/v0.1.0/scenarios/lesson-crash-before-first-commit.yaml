id: lesson-crash-before-first-commit
title:
  en: A crash before anything was ever committed
  ru: Падение до первого подтверждения offset
teaches:
  en: "Without a committed offset auto.offset.reset decides what a restarted group reads: earliest reads the record again, latest goes past it."
  ru: "Пока offset ни разу не подтверждён, что прочитает группа после рестарта, решает auto.offset.reset: earliest прочитает запись снова, latest пройдёт мимо неё."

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
  history: { topic: tickets.status.v1, reset: earliest }
processes:
  history: { program: history, variant: inbox, group: history, database: history }
invariants:
  - no-lost-event
  - repository-contract
  - drained

steps:
  - publisher: { produce: event-ticket-900 }
    say:
      en: The consumer was already running when the record came, so it stands at offset 0, whatever the policy.
      ru: Консюмер уже работал, когда пришла запись, поэтому при любой политике он стоит на offset 0.
  - run: history
    fault: { commit: crash-before }
    say:
      en: It dies before COMMIT. PostgreSQL rolls back, and the group has never committed an offset.
      ru: Он падает перед COMMIT. PostgreSQL откатывает транзакцию, а группа ни разу не подтвердила offset.

branches:
  earliest:
    title:
      en: auto.offset.reset=earliest reads the record again
      ru: auto.offset.reset=earliest читает запись снова
    groups:
      history: { reset: earliest }
    steps:
      - restart: history
        ask:
          en: The group has no committed offset, and the policy is earliest. Where will the restarted consumer begin?
          ru: Сохранённого offset у группы нет, политика — earliest. С какого offset начнёт перезапущенный консюмер?
      - run: history
        expect: { outcome: applied }
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      offsets:
        history: { tickets.status.v1: { 1: 1 } }
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
      violates: []
  latest:
    title:
      en: auto.offset.reset=latest goes past the record
      ru: auto.offset.reset=latest проходит мимо записи
    groups:
      history: { reset: latest }
    steps:
      - restart: history
        ask:
          en: The log still keeps the record, and the policy is latest. Where will the restarted consumer begin?
          ru: Запись ещё хранится в логе, политика — latest. С какого offset начнёт перезапущенный консюмер?
      - run: history
    end:
      tables:
        history.inbox: []
        history.history_events: []
      offsets:
        history: { tickets.status.v1: { 1: "-" } }
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
      violates: [no-lost-event]
