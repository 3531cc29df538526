setup: [./schema.sql]
topics:
  platezhi: { partitions: 1 }
processes:
  app: node main.mjs
input:
  - send: { topic: platezhi, key: D-26-14, value: { kvitanciya: KV-1, dogovor: D-26-14, summa: 30000 } }
  - send: { topic: platezhi, key: D-26-15, value: { kvitanciya: KV-2, dogovor: D-26-15, summa: 18000 } }
