id: lesson-new-group-replays
title:
  en: A new group reads the log again
  ru: Новая группа читает лог заново
teaches:
  en: "A new group has no committed offset, so auto.offset.reset decides: earliest reads everything that the log still keeps, latest reads nothing of it. Only the inbox keeps such a replay from writing rows twice."
  ru: "У новой группы нет сохранённого offset, поэтому решает auto.offset.reset: earliest читает всё, что ещё хранится в логе, latest — ничего из этого. От вторых строк при таком повторе защищает только inbox."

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
  event-ticket-901:
    topic: tickets.status.v1
    key: ticket-42
    value:
      event_id: event-ticket-901
      ticket_id: ticket-42
      from_status: resolved
      to_status: closed
      changed_at: "2026-10-03T08:01:00Z"
groups:
  history: { topic: tickets.status.v1, reset: earliest, committed: { 1: 0 } }
  again: { topic: tickets.status.v1, reset: earliest }
processes:
  history: { program: history, variant: offset-first, group: history, database: history }
  again: { program: history, variant: inbox, group: again, database: history }
invariants:
  - one-row-per-event
  - marker-with-row
  - no-lost-event
  - contiguous-checkpoint
  - honest-outcome
  - drained

steps:
  - publisher: { produce: event-ticket-900 }
  - run: history
    fault: { commit: crash-before }
    say:
      en: As in offset-before-commit, the group has moved to offset 1, and the process dies before COMMIT. Event 900 is stored nowhere.
      ru: "Как в offset-before-commit: группа уже перешла на offset 1, и процесс падает перед COMMIT. Событие 900 нигде не сохранено."
  - restart: history
  - publisher: { produce: event-ticket-901 }
  - run: history
    expect:
      outcome: applied
      tables:
        history.inbox: [[event-ticket-901]]
        history.history_events: [[event-ticket-901, ticket-42, resolved, closed, "2026-10-03 08:01:00+00"]]
      offsets: { history: { tickets.status.v1: { 1: 2 } }, again: { tickets.status.v1: { 1: "-" } } }
    say:
      en: The next event goes through. History has a gap, and the group's lag is 0.
      ru: Следующее событие проходит. В истории пропуск, а lag группы равен 0.

branches:
  earliest:
    title: { en: "a new group, auto.offset.reset=earliest", ru: "новая группа, auto.offset.reset=earliest" }
    groups:
      again: { reset: earliest }
    steps:
      - restart: again
        say:
          en: A second consumer starts on the same database, with a group.id that Kafka has never seen.
          ru: На той же базе стартует второй консюмер, с group.id, которого Kafka ещё не видела.
      - run: { process: again, until: idle }
        ask:
          en: It meets an event that is missing and one that is there. What does it conclude for each?
          ru: Ему встретится одно пропущенное событие и одно уже сохранённое. Какой вывод он сделает о каждом?
    end:
      tables:
        history.inbox: [[event-ticket-901], [event-ticket-900]]
        history.history_events:
          - [event-ticket-901, ticket-42, resolved, closed, "2026-10-03 08:01:00+00"]
          - [event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900, event-ticket-901], 2: [] } }
      offsets: { history: { tickets.status.v1: { 1: 2 } }, again: { tickets.status.v1: { 1: 2 } } }
      violates: [contiguous-checkpoint]
  latest:
    title: { en: "a new group, auto.offset.reset=latest", ru: "новая группа, auto.offset.reset=latest" }
    groups:
      again: { reset: latest }
    steps:
      - restart: again
        say:
          en: The same new group, with Kafka's default policy.
          ru: Та же новая группа, но с политикой Kafka по умолчанию.
      - run: { process: again, until: idle }
        ask:
          en: Both records lie in the log, and the group has never read any. What will it read?
          ru: Обе записи лежат в логе, и группа ещё ничего не читала. Что она прочитает?
    end:
      tables:
        history.inbox: [[event-ticket-901]]
        history.history_events: [[event-ticket-901, ticket-42, resolved, closed, "2026-10-03 08:01:00+00"]]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900, event-ticket-901], 2: [] } }
      offsets: { history: { tickets.status.v1: { 1: 2 } }, again: { tickets.status.v1: { 1: "-" } } }
      violates: [no-lost-event, contiguous-checkpoint]
