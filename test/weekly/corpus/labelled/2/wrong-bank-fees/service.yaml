setup: [./schema.sql]
topics:
  operatsii: { partitions: 1 }
processes:
  app: node main.mjs
input:
  - send: { topic: operatsii, key: sch-1, value: { id_operatsii: op-331, schet: sch-1, summa: 20000 } }
  - send: { topic: operatsii, key: sch-2, value: { id_operatsii: op-332, schet: sch-2, summa: 7000 } }
