setup: [./schema.sql]
topics:
  cheki: { partitions: 3 }
processes:
  bonusy: node main.mjs
input:
  - send: { topic: cheki, key: K-1, value: { nomer_cheka: "12-0045", karta: K-1, summa: 2400 } }
  - send: { topic: cheki, key: K-2, value: { nomer_cheka: "12-0046", karta: K-2, summa: 900 } }
  - send: { topic: cheki, key: K-1, value: { nomer_cheka: "14-0311", karta: K-1, summa: 5000 } }
