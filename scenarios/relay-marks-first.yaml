id: relay-marks-first
title:
  en: The relay marks the row before it sends
  ru: Relay отмечает строку до отправки
intro:
  en: >-
    The history team has complained about duplicates, so a developer changes the relay. The support manager still needs
    the full history of ticket-42.
  ru: >-
    Команда history пожаловалась на дубли, и разработчик переделал relay. А руководителю поддержки по-прежнему нужна
    полная история ticket-42.
teaches:
  en: >-
    The relay marked event-ticket-900 and then failed to send it. No poll selects a marked row, so the event is lost
    while the outbox looks healthy. This is at-most-once delivery. Mark a row only after the ack.
  ru: >-
    Relay отметил event-ticket-900, а отправить не смог. Отмеченную строку он больше не выберет: событие потеряно, хотя
    по outbox всё в порядке. Это доставка at-most-once. Отмечайте строку только после ack.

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
      en: >-
        Two events of ticket-42 wait in the outbox: 900 (resolved) and 901 (closed). To avoid duplicates, this relay
        sets published_at first and sends afterwards.
      ru: >-
        В outbox два события ticket-42: 900 (resolved) и 901 (closed). Чтобы не было дублей, этот relay сначала
        проставляет published_at, а потом отправляет.

branches:
  crash:
    title: { en: the relay crashes before it sends, ru: relay падает перед отправкой }
    steps:
      - run: relay
        fault: { produce: crash-before }
        expect: { log: { tickets.status.v1: { 1: [] } } }
      - restart: relay
      - run: relay
        expect: { log: { tickets.status.v1: { 1: [event-ticket-901] } } }
        ask:
          question:
            en: Kafka has neither event yet. What will the restarted relay send?
            ru: В Kafka пока нет ни одного события. Что relay отправит после рестарта?
          answers:
            - { en: "Both events: the crash rolled the mark back", ru: "Оба события: при падении отметка откатилась" }
            - { en: "Both events: neither was acknowledged", ru: "Оба события: ни на одно не было ack" }
            - { en: "Only 901: event 900 counts as published", ru: "Только 901: событие 900 числится отправленным" }
          right: 3
          because:
            en: The mark is committed, and the relay selects only rows where published_at is NULL.
            ru: Отметка закоммичена, а relay выбирает строки по published_at IS NULL.
      - run: history
        expect: { outcome: applied }
        say:
          en: "The ticket's history has a hole: the change from open to resolved is missing."
          ru: "В истории тикета дыра: нет перехода из open в resolved."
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
    title: { en: the broker rejects the first event, ru: брокер отклоняет первое событие }
    steps:
      - broker: { refuse: { event: event-ticket-900, error: TOPIC_AUTHORIZATION_FAILED } }
      - run: relay
        expect: { log: { tickets.status.v1: { 1: [event-ticket-901] } } }
        say:
          en: The relay briefly loses write access to the topic. Only event 900 fails.
          ru: Relay на миг теряет право писать в топик. Отказ получает только событие 900.
      - broker: { accept: { event: event-ticket-900 } }
      - run: relay
        expect: { log: { tickets.status.v1: { 1: [event-ticket-901] } } }
        ask:
          question:
            en: The permission is back, and the relay has never crashed. Will its next poll deliver event-ticket-900?
            ru: Права вернули, relay ни разу не падал. Уйдёт ли event-ticket-900 при следующем опросе?
          answers:
            - { en: "No, the relay finds nothing to send", ru: "Нет, опрос ничего не вернёт" }
            - { en: "Yes, the relay selects the failed row again", ru: "Да, relay снова выберет строку с ошибкой" }
            - { en: "Yes, the Kafka client retries it by itself", ru: "Да, клиент Kafka сам сделает retry" }
          right: 1
          because:
            en: The row kept its mark after the error, and the Kafka client does not retry an authorization error.
            ru: Отметка после ошибки осталась, а ошибку авторизации клиент Kafka не ретраит.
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
