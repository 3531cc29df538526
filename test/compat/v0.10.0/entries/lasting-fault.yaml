id: outbox-broken
title:
  en: How outbox breaks (error at produce)
  ru: Как ломается outbox (error на produce)
teaches:
  en: "Based on outbox. Faults: error at produce (step 1). Violated: no-lost-event."
  ru: "На основе outbox. Сбои: error на produce (шаг 1). Нарушено: no-lost-event."
databases:
  shop:
    schema: |
      CREATE TABLE outbox (event_id text PRIMARY KEY, sent boolean NOT NULL DEFAULT false);
      INSERT INTO outbox VALUES ('e1');
    roles:
      source: { table: outbox, pending: { sent: [ f ] } }
topics:
  orders: { partitions: 1 }
processes:
  relay: { program: poller, database: shop, topic: orders }
invariants:
  - no-lost-event
  - drained
recovery: 1d
steps:
  - run: { process: relay, order: [ 1, 1, 1 ] }
    fault: { produce: { error: NOT_ENOUGH_REPLICAS, retries: fail } }
end:
  tables:
    shop.outbox: [ [ e1, t ] ]
  offsets: {}
  log:
    orders: { 0: [] }
  ledger: []
  violates: [ no-lost-event ]
# Saved by "inbox-sim explore". --save may replace this file until you edit it.
# 0f9303fd8713
