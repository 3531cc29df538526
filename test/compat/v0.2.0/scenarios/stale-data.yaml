id: stale-data
title: A late duplicate spoils a copy and a counter
include: [./billing.yaml]
define:
  copy: |
    INSERT INTO orders VALUES ('o1', $1, $2)
    ON CONFLICT (order_id) DO UPDATE SET amount = excluded.amount, version = excluded.version
  count: UPDATE stock SET reserved = reserved + $1
  handle:
    - read
    - { do: copy, params: ["${batch.value.amount}", "${batch.value.version}"] }
    - { do: count, params: ["${batch.value.amount}"] }
    - done
databases:
  shop:
    schema: ./billing.sql
    rows: { stock: [{ sku: tea, reserved: 10 }] }
topics:
  orders: { partitions: 1, records: [e1, e2, e1] }
invariants:
  - copy-matches-source: { copy: shop.orders, topic: orders, key: order_id, version: version }
  - counter-matches-events: { counter: shop.stock.reserved, topic: orders, add: amount, key: sku }
steps:
  - C1: { do: handle }
  - C1: { do: handle }
branches:
  lagging:
    steps:
      - say: The duplicate has not been read yet.
  duplicate:
    steps:
      - C1: { do: handle }
    end:
      violates: [copy-matches-source, counter-matches-events]
