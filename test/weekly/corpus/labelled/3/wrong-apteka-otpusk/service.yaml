setup: [./schema.sql]
topics:
  recepty: { partitions: 1 }
processes:
  app: node main.mjs
input:
  - send: { topic: recepty, key: PKU-07, value: { recept: R-1481, preparat: PKU-07, upakovok: 2, farmacevt: sokolova } }
  - send: { topic: recepty, key: PKU-07, value: { recept: R-1482, preparat: PKU-07, upakovok: 1, farmacevt: titov } }
