id: lesson-unknown-holds-checkpoint
title:
  en: A record whose outcome is unknown holds the checkpoint
  ru: Неизвестный исход держит checkpoint
teaches:
  en: An offset says "everything before me is resolved". One record whose outcome is unknown keeps it, even when later ones are applied.
  ru: "Offset утверждает: «всё до меня разрешено». Одна запись с исходом unknown держит его, даже если более поздние уже применены."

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
  - publisher: { produce: event-ticket-901 }

branches:
  commit-applied:
    title:
      en: the unknown commit had been applied
      ru: неизвестный commit на самом деле применён
    steps:
      - run: history
        fault: { commit: lost-reply }
        expect: { outcome: unknown }
        say:
          en: "Offset 0 ends unknown: the reply of its commit is missing."
          ru: "Исход для offset 0 неизвестен: ответа на commit нет."
      - run: history
        expect: { outcome: applied }
        ask:
          en: The record at offset 1 comes next and will be applied. May the group move past it?
          ru: Следующей идёт запись с offset 1, и она будет применена. Может ли группа перейти за неё?
        say:
          en: Offset 1 is applied, while offset 0 is not resolved.
          ru: Offset 1 применён, а offset 0 не разрешён.
      - check:
          offsets:
            history: { tickets.status.v1: { 1: 0 } }
        say:
          en: The checkpoint is a contiguous prefix. It waits for offset 0.
          ru: Checkpoint — непрерывный префикс. Он ждёт offset 0.
      - restart: history
      - run: history
        expect: { outcome: already-applied }
      - run: history
        expect: { outcome: already-applied }
    end:
      tables:
        history.inbox: [[event-ticket-900], [event-ticket-901]]
        history.history_events:
          - [event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]
          - [event-ticket-901, ticket-42, resolved, closed, "2026-10-03 08:01:00+00"]
      offsets:
        history: { tickets.status.v1: { 1: 2 } }
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900, event-ticket-901], 2: [] } }
      violates:
        inbox: []
        highest-offset: [contiguous-checkpoint]
        unknown-advances: [contiguous-checkpoint]
  commit-not-applied:
    title:
      en: the unknown commit had not been applied
      ru: неизвестный commit на самом деле не применён
    steps:
      - run: history
        fault: { commit: lost-request }
        expect: { outcome: unknown }
        say:
          en: "Offset 0 ends unknown: the reply of its commit is missing."
          ru: "Исход для offset 0 неизвестен: ответа на commit нет."
      - run: history
        expect: { outcome: applied }
        ask:
          en: The record at offset 1 comes next and will be applied. May the group move past it?
          ru: Следующей идёт запись с offset 1, и она будет применена. Может ли группа перейти за неё?
        say:
          en: Offset 1 is applied, while offset 0 is not resolved.
          ru: Offset 1 применён, а offset 0 не разрешён.
      - check:
          offsets:
            history: { tickets.status.v1: { 1: 0 } }
        say:
          en: The checkpoint is a contiguous prefix. It waits for offset 0.
          ru: Checkpoint — непрерывный префикс. Он ждёт offset 0.
      - restart: history
      - run: history
        expect: { outcome: applied }
      - run: history
        expect: { outcome: already-applied }
    end:
      tables:
        history.inbox: [[event-ticket-900], [event-ticket-901]]
        history.history_events:
          - [event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]
          - [event-ticket-901, ticket-42, resolved, closed, "2026-10-03 08:01:00+00"]
      offsets:
        history: { tickets.status.v1: { 1: 2 } }
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900, event-ticket-901], 2: [] } }
      violates:
        inbox: []
        highest-offset: [no-lost-event, contiguous-checkpoint]
        unknown-advances: [no-lost-event, contiguous-checkpoint]
