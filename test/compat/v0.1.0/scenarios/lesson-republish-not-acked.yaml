id: lesson-republish-not-acked
title:
  en: The second publish gets no ack
  ru: Повторная публикация без ack
teaches:
  en: "After a crash between ack and mark the relay publishes again. Whether the log then holds one record or two hangs on what becomes of that second send: refused is one, an ack that is lost on its way is one more, and no relay can tell an ack lost from a record lost."
  ru: "После падения между ack и отметкой relay публикует снова. Будет ли в логе одна запись или больше, зависит от судьбы второй отправки: отказ ничего не добавляет, а потерянный ack оставляет ещё одну запись. Отличить потерянный ack от потерянной записи relay не может."

databases:
  tickets:
    schema: tickets
    rows:
      outbox:
        - event_id: event-ticket-900
          ticket_id: ticket-42
          payload: '{"event_id": "event-ticket-900", "ticket_id": "ticket-42", "from_status": "open", "to_status": "resolved", "changed_at": "2026-10-03T08:00:00Z"}'
  history: { schema: history }
topics:
  tickets.status.v1: { partitions: 3 }
groups:
  history: { topic: tickets.status.v1, reset: earliest, committed: { 1: 0 } }
processes:
  relay: { program: relay, variant: after-ack, database: tickets, topic: tickets.status.v1 }
  history: { program: history, variant: inbox, group: history, database: history }
invariants:
  - one-row-per-event
  - marker-with-row
  - no-lost-event
  - no-phantom-event

steps:
  - run: relay
    fault: { mark: crash-before }
    expect: { log: { tickets.status.v1: { 1: [event-ticket-900] } } }
    say:
      en: The first publish is acknowledged, and the relay dies before it marks the row.
      ru: Первая публикация подтверждена, и relay падает раньше, чем отметит строку.
  - restart: relay

branches:
  refused:
    title: { en: the second publish is refused, ru: на вторую публикацию брокер отказывает }
    steps:
      - run: relay
        fault: { produce: { error: NOT_ENOUGH_REPLICAS } }
        ask:
          en: The broker refuses the second send. How many records does the log hold, and is the row marked?
          ru: На вторую отправку брокер отвечает отказом. Сколько записей в логе и отмечена ли строка?
        expect:
          log: { tickets.status.v1: { 1: [event-ticket-900] } }
          tables: { tickets.outbox: [{ published_at: ~ }] }
        say:
          en: One record, and the row stays as it was. History has all it needs, though the relay has seen an error.
          ru: Запись одна, строка осталась как была. Relay видел ошибку, а у History есть всё, что нужно.
      - run: { process: history, until: idle }
        expect: { outcome: applied }
    end:
      tables:
        tickets.tickets: []
        tickets.outbox: [{ seq: 1, event_id: event-ticket-900, published_at: ~ }]
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
      offsets: { history: { tickets.status.v1: { 1: 1 } } }
      ledger: []
      violates: []
  unknown-not-applied:
    title: { en: "no answer, and the broker has nothing of it", ru: "ответа нет, до брокера ничего не дошло" }
    steps:
      - run: relay
        fault: { produce: lost-request }
        ask:
          en: The second send gets no answer. Is there a second record?
          ru: На вторую отправку ответа нет. Есть ли вторая запись?
        expect: { log: { tickets.status.v1: { 1: [event-ticket-900] } } }
        say:
          en: Here there is none. The relay cannot know, and leaves the row for the next poll.
          ru: Здесь её нет. Relay этого знать не может и оставляет строку до следующего опроса.
      - run: { process: history, until: idle }
        expect: { outcome: applied }
    end:
      tables:
        tickets.tickets: []
        tickets.outbox: [{ seq: 1, event_id: event-ticket-900, published_at: ~ }]
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
      offsets: { history: { tickets.status.v1: { 1: 1 } } }
      ledger: []
      violates: []
  unknown-applied:
    title: { en: "no answer, and the broker has the record", ru: "ответа нет, а запись у брокера" }
    steps:
      - run: relay
        fault: { produce: lost-reply }
        ask:
          en: The relay sees the very same error as when nothing arrives. Is there a second record?
          ru: Relay видит ту же самую ошибку, что и без доставки. Есть ли вторая запись?
        expect:
          log: { tickets.status.v1: { 1: [event-ticket-900, event-ticket-900] } }
          tables: { tickets.outbox: [{ published_at: ~ }] }
        say:
          en: Here there is. And the row, still not marked, will be published a third time.
          ru: Здесь она есть. А строка по-прежнему не отмечена и будет опубликована в третий раз.
      - run: relay
        expect: { log: { tickets.status.v1: { 1: [event-ticket-900, event-ticket-900, event-ticket-900] } } }
      - run: { process: history, until: idle }
        say:
          en: Three records, one event_id, one row.
          ru: Три записи, один event_id, одна строка.
    end:
      tables:
        tickets.tickets: []
        tickets.outbox: [{ seq: 1, event_id: event-ticket-900, published_at: "2026-10-03 09:00:01+00" }]
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900, event-ticket-900, event-ticket-900], 2: [] } }
      offsets: { history: { tickets.status.v1: { 1: 3 } } }
      ledger: []
      violates: []
