id: lesson-relay-marks-first
title:
  en: The relay marks the row first
  ru: Relay отмечает строку заранее
teaches:
  en: A row that is marked before the broker has acknowledged its record is lost when the record does not arrive, and every query says that all is well. Only the ack is a reason to mark.
  ru: Если строку отметить раньше, чем брокер подтвердил запись, то при потере записи событие пропадает, а все запросы показывают, что всё в порядке. Основание для отметки — только ack.

databases:
  tickets:
    schema: tickets
    rows:
      outbox:
        - event_id: event-ticket-900
          ticket_id: ticket-42
          payload: '{"event_id": "event-ticket-900", "ticket_id": "ticket-42", "from_status": "open", "to_status": "resolved", "changed_at": "2026-10-03T08:00:00Z"}'
        - event_id: event-ticket-901
          ticket_id: ticket-42
          payload: '{"event_id": "event-ticket-901", "ticket_id": "ticket-42", "from_status": "resolved", "to_status": "closed", "changed_at": "2026-10-03T08:01:00Z"}'
  history: { schema: history }
topics:
  tickets.status.v1: { partitions: 3 }
groups:
  history: { topic: tickets.status.v1, reset: earliest, committed: { 1: 0 } }
processes:
  relay: { program: relay, variant: before-send, database: tickets, topic: tickets.status.v1 }
  history: { program: history, variant: inbox, group: history, database: history }
invariants:
  - no-lost-event
  - no-phantom-event
  - one-row-per-event
  - drained

steps:
  - say:
      en: Two events of ticket-42 wait in the outbox.
      ru: В outbox ждут два события ticket-42.

branches:
  crash:
    title: { en: the relay dies before it sends, ru: relay падает до отправки }
    steps:
      - run: relay
        fault: { produce: crash-before }
        expect: { log: { tickets.status.v1: { 1: [] } } }
        say:
          en: The relay marks the row, and dies before the record is on its way.
          ru: Relay отмечает строку и падает раньше, чем отправит запись.
      - restart: relay
      - run: relay
        ask:
          en: The relay starts anew and looks for rows whose published_at is NULL. Which ones does it find?
          ru: Relay запускается заново и ищет строки, где published_at IS NULL. Какие он найдёт?
        expect: { log: { tickets.status.v1: { 1: [event-ticket-901] } } }
        say:
          en: Only event-ticket-901. The other one counts as published and will never be.
          ru: Только event-ticket-901. Другое считается опубликованным и опубликовано уже не будет.
      - run: history
        expect: { outcome: applied }
        say:
          en: History sees a ticket that goes from resolved to closed and was never resolved.
          ru: History видит переход из resolved в closed, а перехода в resolved не было.
    end:
      tables:
        tickets.tickets: []
        tickets.outbox:
          - { seq: 1, event_id: event-ticket-900, published_at: "2026-10-03 09:00:00+00" }
          - { seq: 2, event_id: event-ticket-901, published_at: "2026-10-03 09:00:00+00" }
        history.inbox: [[event-ticket-901]]
        history.history_events: [[event-ticket-901, ticket-42, resolved, closed, "2026-10-03 08:01:00+00"]]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-901], 2: [] } }
      offsets: { history: { tickets.status.v1: { 1: 1 } } }
      ledger: []
      violates:
        before-send: [no-lost-event]
        on-enqueue: [no-lost-event]
        after-ack: []
        claim: []
        xmin: []
  refused:
    title: { en: the broker refuses, ru: брокер отказывает }
    steps:
      - broker: { refuse: { event: event-ticket-900, error: TOPIC_AUTHORIZATION_FAILED } }
      - run: relay
        expect: { log: { tickets.status.v1: { 1: [event-ticket-901] } } }
        say:
          en: The first row is marked and then refused. Nobody takes the mark back, and the relay goes on.
          ru: Первая строка отмечена, а затем брокер отказал. Отметку никто не снимает, и relay идёт дальше.
      - broker: { accept: { event: event-ticket-900 } }
      - run: relay
        ask:
          en: The permission is there again. Does the relay make up for it?
          ru: Право на запись вернули. Наверстает ли relay пропущенное?
        expect: { log: { tickets.status.v1: { 1: [event-ticket-901] } } }
        say:
          en: It finds nothing to do. There was no crash, and still the event is lost.
          ru: Делать ему нечего. Падения не было, а событие всё равно потеряно.
      - run: history
        expect: { outcome: applied }
    end:
      tables:
        tickets.tickets: []
        tickets.outbox:
          - { seq: 1, event_id: event-ticket-900, published_at: "2026-10-03 09:00:00+00" }
          - { seq: 2, event_id: event-ticket-901, published_at: "2026-10-03 09:00:00+00" }
        history.inbox: [[event-ticket-901]]
        history.history_events: [[event-ticket-901, ticket-42, resolved, closed, "2026-10-03 08:01:00+00"]]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-901], 2: [] } }
      offsets: { history: { tickets.status.v1: { 1: 1 } } }
      ledger: []
      violates:
        before-send: [no-lost-event]
        on-enqueue: [no-lost-event]
        after-ack: []
        claim: []
        xmin: []
