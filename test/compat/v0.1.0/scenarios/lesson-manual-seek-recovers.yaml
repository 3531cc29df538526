id: lesson-manual-seek-recovers
title:
  en: A seek by hand brings the event back
  ru: Ручной seek возвращает событие
teaches:
  en: A committed offset past an unhandled record does not delete it. As long as the log keeps the record, a seek can read it again.
  ru: Offset, подтверждённый за необработанной записью, её не удаляет. Пока запись хранится в логе, seek может прочитать её снова.

databases:
  history: { schema: history }
topics:
  tickets.status.v1: { partitions: 3, config: { retention.ms: 2d } }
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
  history: { program: history, variant: offset-first, group: history, database: history }
invariants:
  - no-lost-event
  - contiguous-checkpoint
  - repository-contract

steps:
  - publisher: { produce: event-ticket-900 }
  - run: history
    fault: { commit: crash-before }
    say:
      en: As in offset-before-commit, the group has moved to offset 1, and the process dies before COMMIT.
      ru: "Как в offset-before-commit: группа уже перешла на offset 1, и процесс падает перед COMMIT."
  - restart: history
  - run: history
    expect:
      tables: { history.inbox: [], history.history_events: [] }
      offsets: { history: { tickets.status.v1: { 1: 1 } } }
    say:
      en: The restarted process reads on at offset 1. As far as it can see there is nothing to do.
      ru: Перезапущенный процесс читает с offset 1. С его точки зрения, делать нечего.

branches:
  while-stored:
    title: { en: the log still keeps the record, ru: запись ещё хранится в логе }
    invariants: [drained]
    steps:
      - history: { seek: { partition: 1, offset: 0 } }
        expect: { offsets: { history: { tickets.status.v1: { 1: 1 } } } }
        say:
          en: A person moves the position of the running consumer back. The committed offset does not change by that.
          ru: Человек сдвигает позицию работающего консюмера назад. Сохранённый offset от этого не меняется.
      - run: history
        ask:
          en: The committed offset says 1, the position says 0. Which of the two does the next fetch follow?
          ru: Сохранённый offset — 1, позиция — 0. За чем из них пойдёт следующий fetch?
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
      offsets: { history: { tickets.status.v1: { 1: 1 } } }
      lag: { history: { tickets.status.v1: { 1: 0 } } }
      violates:
        offset-first: [contiguous-checkpoint]
        inbox: []
        save-after-false: [repository-contract]
  too-late:
    title: { en: retention has taken the record, ru: запись уже удалена по retention }
    steps:
      - advance: 3d
        expect: { log: { tickets.status.v1: { 1: [] } } }
      - history: { seek: { partition: 1, offset: 0 } }
        say:
          en: The same seek, three days later. The client accepts it and asks nobody.
          ru: Тот же seek, но через трое суток. Клиент принимает его и никого не спрашивает.
      - run: history
        ask:
          en: Offset 0 is below the start of the log. What does the fetch find?
          ru: Offset 0 — раньше начала лога. Что найдёт fetch?
    end:
      tables:
        history.inbox: []
        history.history_events: []
      log: { tickets.status.v1: { 0: [], 1: [], 2: [] } }
      offsets: { history: { tickets.status.v1: { 1: 1 } } }
      lag: { history: { tickets.status.v1: { 1: 0 } } }
      violates:
        offset-first: [no-lost-event, contiguous-checkpoint]
        inbox: []
        save-after-false: []
