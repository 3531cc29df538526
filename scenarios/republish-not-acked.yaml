id: republish-not-acked
title:
  en: The second publish gets no ack
  ru: На повторную отправку не приходит ack
intro:
  en: >-
    An agent has resolved ticket-42, and the team's report must count it once. First the relay crashes, and then it has
    trouble reaching Kafka.
  ru: >-
    Поддержка решила ticket-42, и в отчёт он должен попасть один раз. Но сначала падает relay, а потом начинаются
    проблемы с Kafka.
teaches:
  en: >-
    A rejected or lost request adds no record; a request whose ack is lost adds a duplicate. The relay cannot tell a
    lost request from a lost ack, so it leaves the row unmarked and sends it again at the next poll. This is
    at-least-once delivery.
  ru: >-
    Если запрос отклонён или не дошёл, новой записи нет. Если потерялся только ack, в Kafka появится дубль. Что именно
    потерялось, relay не знает, поэтому строку не отмечает и при следующем опросе отправит её снова. Это доставка
    at-least-once.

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
      en: Kafka has acknowledged the event, but the outbox row stays unmarked.
      ru: Ack от Kafka пришёл, но relay не успел отметить строку outbox.
  - restart: relay

branches:
  refused:
    title: { en: the broker rejects the resend, ru: брокер отклоняет повтор }
    steps:
      - run: relay
        fault: { produce: { error: NOT_ENOUGH_REPLICAS, retries: fail } }
        expect:
          log: { tickets.status.v1: { 1: [event-ticket-900] } }
          tables: { tickets.outbox: [{ published_at: ~ }] }
        ask:
          question:
            en: >-
              The relay sends the event again, and the broker answers NOT_ENOUGH_REPLICAS. What do Kafka and the outbox
              hold now?
            ru: Relay повторяет отправку, брокер отвечает NOT_ENOUGH_REPLICAS. Что теперь в Kafka и в outbox?
          answers:
            - { en: Two records and an unmarked row, ru: Две записи и строка без отметки }
            - { en: One record and an unmarked row, ru: Одна запись и строка без отметки }
            - { en: One record and a marked row, ru: Одна запись и строка с отметкой }
          right: 2
          because:
            en: The broker rejects the request before it writes, and the relay marks a row only after an ack.
            ru: Брокер отказал, ничего не сохранив, а без ack relay строку не отмечает.
        say:
          en: Too few replicas are in sync. The Kafka client retries until it times out.
          ru: Не хватает in-sync реплик. Клиент Kafka ретраит, пока не выйдет таймаут.
      - run: { process: history, until: idle }
        expect: { outcome: applied }
        say:
          en: The outbox still counts the event as unpublished, yet history receives it.
          ru: В outbox событие числится неотправленным, но до history оно доходит.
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
    title: { en: the resend is lost, ru: повтор не доходит до брокера }
    steps:
      - run: relay
        fault: { produce: { kind: lost-request, retries: fail } }
        expect: { log: { tickets.status.v1: { 1: [event-ticket-900] } } }
        ask:
          question:
            en: The relay sends the event again and gets no reply before the timeout. What does it know about this copy?
            ru: "Relay повторяет отправку и ловит таймаут: ответа нет. Что он знает об этой копии?"
          answers:
            - { en: "Kafka has not stored it: there was no ack", ru: "В Kafka её нет, раз не было ack" }
            - { en: "Kafka has stored it: there was no refusal", ru: "В Kafka она есть, раз не было отказа" }
            - { en: Only that Kafka may or may not have it, ru: "Только то, что она могла дойти, а могла и нет" }
          right: 3
          because:
            en: Here the request was lost, but the relay sees only the timeout.
            ru: Здесь потерялся сам запрос, но relay видит только таймаут.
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
    title: { en: the ack of the resend is lost, ru: ack на повтор теряется }
    steps:
      - run: relay
        fault: { produce: { kind: lost-reply, retries: fail } }
        expect:
          log: { tickets.status.v1: { 1: [event-ticket-900, event-ticket-900] } }
          tables: { tickets.outbox: [{ published_at: ~ }] }
        say:
          en: The relay sees a timeout, just as it does when the request is lost.
          ru: Для relay это такой же таймаут, как при потере запроса.
      - run: relay
        expect: { log: { tickets.status.v1: { 1: [event-ticket-900, event-ticket-900, event-ticket-900] } } }
        ask:
          question:
            en: The network works again, and the relay polls the outbox. How many records will the topic hold?
            ru: Сеть восстановилась, relay снова опрашивает outbox. Сколько записей станет в топике?
          answers:
            - { en: "Three: the relay sends one more copy", ru: "Три: relay отправит ещё одну копию" }
            - { en: "Two: the relay only marks the row", ru: "Две: relay только отметит строку" }
            - { en: "Two: Kafka recognizes the event and drops it", ru: "Две: Kafka распознает дубль и отбросит его" }
          right: 1
          because:
            en: The row had no mark, and each new produce call adds a record, even with an idempotent producer.
            ru: Отметки так и не было, а каждый новый вызов produce добавляет запись, даже если продюсер идемпотентный.
      - run: { process: history, until: idle }
        say:
          en: All three records have the same event_id, so history stores one row.
          ru: У всех трёх записей один event_id, поэтому history сохранит одну строку.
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
