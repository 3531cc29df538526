setup: [./schema.sql]
topics:
  trades: { partitions: 3 }
processes:
  service:
    run: node main.mjs
input:
  - send:
      topic: trades
      key: ACME
      value: { event_id: e1, symbol: ACME, price: 41, shares: 100 }
  - send:
      topic: trades
      key: ACME
      value: { event_id: e2, symbol: ACME, price: 43, shares: 20 }
