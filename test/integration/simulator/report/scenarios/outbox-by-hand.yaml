id: outbox-by-hand
title: { en: An outbox by hand, ru: Outbox вручную }
teaches:
  en: What the database, the producer, the broker and a mail server each know at every step.
  ru: Что на каждом шаге знают база, продюсер, брокер и почтовый сервер.
databases:
  shop:
    schema: |
      CREATE TABLE orders(id int PRIMARY KEY, status text NOT NULL);
      CREATE TABLE outbox(seq bigint GENERATED ALWAYS AS IDENTITY, event_id text PRIMARY KEY, sent boolean);
    roles: { source: { table: outbox, event: event_id, pending: sent } }
    rows: { orders: [[1, new]] }
topics: { orders: { partitions: 2 } }
events:
  shipped-1: { topic: orders, key: order-1, value: { event_id: shipped-1, order: 1 } }
  paid-1: { topic: orders, key: order-1, value: { event_id: paid-1, order: 1 } }
groups: { mailer: { topic: orders, reset: earliest } }
actors:
  S: { database: shop }
  R: { database: shop, producer: { acks: "1" } }
  M: { group: mailer }
invariants:
  - no-phantom-event
  - effect-once
  - key-order
  - name: no-stray-order
    sql: SELECT id, status FROM orders WHERE status NOT IN ('new', 'paid', 'shipped')
    message: { en: an order has a status that nobody knows, ru: у заказа неизвестный статус }
steps:
  - S: BEGIN
    say:
      {
        en: The fact and its event are written in one transaction.,
        ru: Факт и событие о нём пишутся одной транзакцией.,
      }
  - S: UPDATE orders SET status = 'paid' WHERE id = 1
  - S: INSERT INTO outbox(event_id) VALUES ('paid-1'), ('shipped-1') RETURNING seq, event_id
    expect: { rows: [[1, paid-1], [2, shipped-1]] }
  - S: SELECT status FORM orders
    expect: { error: 42601 }
  - S: COMMIT
    expect: { tag: ROLLBACK }
  - S: BEGIN
  - S: UPDATE orders SET status = 'lost' WHERE id = 1
  - S: INSERT INTO outbox(event_id) VALUES ('paid-1'), ('shipped-1') RETURNING seq
    as: inserted
  - S: COMMIT
    fault: lost-reply
  - R: SELECT event_id FROM outbox WHERE sent IS NULL ORDER BY seq
    as: pending
  - R: { enqueue: paid-1 }
    as: paid
  - R: { enqueue: { event: shipped-1, headers: [{ source: shop }] } }
    as: shipped
  - R: { ack: shipped }
  - broker: { refuse: { event: paid-1, error: NOT_ENOUGH_REPLICAS } }
  - R: { ack: paid }
    expect: { error: NOT_ENOUGH_REPLICAS }
  - broker: { accept: { event: paid-1 } }
  - R: { produce: paid-1 }
  - R: UPDATE outbox SET sent = true WHERE event_id = ${each.event_id}
    each: pending
  - kill-session: R
  - R: SELECT count(*) FROM outbox
    expect: { error: 57P01 }
  - M: fetch
    as: got
  - M: { effect: mail }
    each: got
    fault: { kind: lost-reply, occurrence: 2 }
  - M: { effect: { name: mail, event: "${got.last.event}" } }
    concludes: applied
  - broker: down
  - M: { commit-offset: { partition: 0, offset: 2 } }
    expect: { error: REQUEST_TIMED_OUT }
  - advance: 1m
  - broker: up
  - check:
      ledger: [[mail, shipped-1], [mail, paid-1], [mail, paid-1]]
      tables: { shop.outbox: [{ event_id: paid-1, sent: t }, { event_id: shipped-1, sent: t }] }
end:
  log: { orders: { 0: [shipped-1, paid-1], 1: [] } }
  violates: [effect-once, key-order, no-stray-order]
