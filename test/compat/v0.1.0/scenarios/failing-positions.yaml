id: failing-positions
title: Groups that cannot go on
teaches: Without a position, or behind what is done, a group never comes to the end of its log.

databases:
  shop:
    schema: |
      CREATE TABLE payments (event_id text);
      CREATE TABLE parcels (event_id text);
    roles: { effect: [{ table: payments, group: billing }, { table: parcels, group: shipping }] }
topics:
  orders: { partitions: 2 }
  parcels: { partitions: 1 }
events:
  e1: { topic: orders, partition: 0, key: anna, value: { event_id: e1 } }
  e2: { topic: orders, partition: 1, key: bert, value: { event_id: e2 } }
  noise: { topic: orders, partition: 1, key: bert, value: noise }
  e3: { topic: parcels, key: anna, value: { event_id: e3 } }
groups:
  billing: { topic: orders, reset: none, committed: { 1: 0 } }
  shipping: { topic: parcels, reset: latest, committed: { 0: 0 } }
  readers: { topic: orders, reset: earliest }
  workers: { topic: orders, reset: earliest, committed: { 1: 0 } }
actors:
  A: { database: shop, group: billing }
  P: { database: shop, group: shipping }
  R: { group: readers }
  W: { group: workers }
invariants: [no-lost-event, drained]

steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - publisher: { produce: e2 }
  - publisher: { produce: noise }
  - R: { fetch: 5 }
    as: batch
  - R: { effect: { name: mail, event: e1 } }
    concludes: { outcome: applied, record: "${batch}" }
  - W: { fetch: { partition: 1, max: 3 } }
  - W: { seek: { partition: 1, offset: 2 } }
  - W: { fetch: { partition: 1, max: 1 } }
    concludes: unknown
  - W: { commit-offset: { partition: 1, offset: 2 } }
  - delete-records: { topic: orders, partition: 1, before: 1 }
  - publisher: { produce: { topic: parcels, value: noise } }
  - publisher: { produce: e3 }
  - delete-records: { topic: parcels, partition: 0, before: 1 }
  - publisher: { produce: e1 }
    fault: { delay: later }
