id: a01-id-order-is-not-commit-order
teaches:
  en: A row gets its id at INSERT but becomes visible at COMMIT, so an id cursor skips a row that commits late.
  ru: Строка получает id при INSERT, а видна только после COMMIT, поэтому курсор по id пропускает поздний коммит.

databases:
  orders:
    schema: tickets
  billing:
    schema: ./consumer.sql
    roles: { marker: inbox, effect: biz }
topics:
  orders: { partitions: 1 }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
# The variant after-ack polls by the flag published_at instead of a cursor.
processes:
  R1: { program: relay, database: orders, topic: orders, strategy: id-cursor }
  patient: { program: relay, database: orders, topic: orders, strategy: id-cursor, gap-timeout: 5s }
actors:
  W1: { database: orders }
  W2: { database: orders }
  R2: { database: orders }
  C1: { database: billing, group: billing }
invariants: [no-lost-event, one-row-per-event]

include: ./consumer.yaml
define:
  write: |
    INSERT INTO outbox (event_id, ticket_id, payload)
    VALUES ($1, 'ticket-7', jsonb_build_object('event_id', $1::text)) RETURNING seq

steps:
  - W1: BEGIN
  - { W1: { do: write }, params: [e1], expect: { rows: [[1]] } }
  - { W2: { do: write }, params: [e2], expect: { rows: [[2]] } }

branches:
  late-commit:
    steps:
      - run: R1
      - W1: COMMIT
      - run: R1
      - C1: { do: handle }
      - R2: SELECT seq, event_id FROM outbox WHERE seq > 0 ORDER BY seq
        expect: { rows: [[1, e1], [2, e2]] }
        say:
          en: A reader that starts now also stops at 2 but sees both rows.
          ru: "Новый читатель тоже дойдёт до 2, но увидит обе строки."
    end:
      tables: { orders.relay_cursor: [[2]], billing.biz: [[e2]] }
      log: { orders: { 0: [e2] } }
      violates: { id-cursor: [no-lost-event], after-ack: [] }

  waits-for-the-gap:
    steps:
      - run: patient
      - W1: COMMIT
      - run: patient
      - C1: { do: handle }
    end:
      log: { orders: { 0: [e1, e2] } }
      violates: { id-cursor: [], after-ack: [] }
