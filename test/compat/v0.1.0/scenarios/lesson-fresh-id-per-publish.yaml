id: lesson-fresh-id-per-publish
title:
  en: A new event_id with each publish
  ru: Новый event_id при каждой публикации
teaches:
  en: An event_id that is minted when the record is sent is another one when it is sent again. The inbox is then blind, and one fact becomes two rows. The id belongs to the row, where the fact is written.
  ru: Если event_id создаётся при отправке записи, то при повторной отправке он другой. Inbox становится слепым, и один факт превращается в две строки. Место event_id — в строке, там, где записан сам факт.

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
  relay: { program: relay, variant: fresh-id, database: tickets, topic: tickets.status.v1 }
  history: { program: history, variant: inbox, group: history, database: history }
invariants:
  - one-row-per-event
  - marker-with-row
  - no-lost-event
  - no-phantom-event
  - drained
  - name: one-row-per-fact
    sql: SELECT ticket_id, from_status, to_status, changed_at FROM history_events GROUP BY 1, 2, 3, 4 HAVING count(*) > 1
    database: history
    message: { en: One transition of a ticket has several rows., ru: У одного перехода Ticket несколько строк. }

steps:
  - run: relay
    fault: { mark: crash-before }
    expect: { log: { tickets.status.v1: { 1: [00000000-0000-4000-8000-000000000001] } } }
    say:
      en: The relay mints an event_id, gets the ack, and dies before it marks the row.
      ru: Relay создаёт event_id, получает ack и падает раньше, чем отметит строку.
  - run: history
    expect: { outcome: applied }
  - restart: relay
  - run: relay
    expect:
      log: { tickets.status.v1: { 1: [00000000-0000-4000-8000-000000000001, 00000000-0000-4000-8000-000000000002] } }
    say:
      en: It publishes the same row again, and mints another event_id for it.
      ru: Он публикует ту же строку снова и создаёт для неё другой event_id.
  - run: history
    ask:
      en: The second record tells of the same transition. Does the inbox know it?
      ru: Вторая запись говорит о том же переходе. Узнает ли её inbox?
    expect: { outcome: applied }
    say:
      en: No. Its event_id is new, and the inbox compares nothing else.
      ru: Нет. Её event_id новый, а больше inbox ничего не сравнивает.

end:
  tables:
    tickets.tickets: []
    tickets.outbox: [{ seq: 1, event_id: event-ticket-900, published_at: "2026-10-03 09:00:00+00" }]
    history.inbox: [[00000000-0000-4000-8000-000000000001], [00000000-0000-4000-8000-000000000002]]
    history.history_events:
      - [00000000-0000-4000-8000-000000000001, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]
      - [00000000-0000-4000-8000-000000000002, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]
  log:
    tickets.status.v1: { 0: [], 1: [00000000-0000-4000-8000-000000000001, 00000000-0000-4000-8000-000000000002], 2: [] }
  offsets: { history: { tickets.status.v1: { 1: 2 } } }
  ledger: []
  violates:
    fresh-id: [no-lost-event, no-phantom-event, one-row-per-fact]
    after-ack: []
    claim: []
