id: stale-price
title: The price in the cache
databases:
  catalog:
    schema: |
      CREATE TABLE cache (sku text PRIMARY KEY, price integer, version integer);
topics:
  prices: { partitions: 1 }
events:
  v1: { topic: prices, value: { event_id: p1, sku: tea, price: 100, version: 1 } }
  v2: { topic: prices, value: { event_id: p2, sku: tea, price: 90, version: 2 } }
groups:
  cache: { topic: prices, reset: earliest }
processes:
  cache:
    program: handler
    database: catalog
    group: cache
    code: |
      INSERT INTO cache VALUES (:sku, :price, :version)
        ON CONFLICT (sku) DO UPDATE SET price = excluded.price, version = excluded.version
      commit offset
invariants:
  - copy-matches-source:
      { name: fresh, copy: catalog.cache, topic: prices, key: sku, columns: [price], version: version }
  - drained
branches:
  main:
    steps:
      - shop: { produce: v1 }
      - run: cache
  reordered:
    steps:
      - shop: { produce: v2 }
      - shop: { produce: v1 }
      - run: cache
      - run: cache
    end: { violates: [fresh] }
challenge:
  goal: Prices arrive out of order, and two instances update the cache. Keep the newest price.
  faults: [error]
  searches:
    reordered: { instances: { cache: 2 }, partitions: 2, max-faults: 0 }
  solution:
    code:
      cache: |
        INSERT INTO cache VALUES (:sku, :price, :version)
          ON CONFLICT (sku) DO UPDATE SET price = excluded.price, version = excluded.version
          WHERE cache.version < excluded.version
        commit offset
