setup: [./schema.sql]
topics:
  transfers: { partitions: 1 }
processes:
  app: node main.mjs
input:
  - send:
      { topic: transfers, key: "40817-01", value: { ид: п-901, откуда: "40817-01", куда: "40817-02", сумма: 1500.50 } }
  - send: { topic: transfers, key: "40817-02", value: { ид: п-902, откуда: "40817-02", куда: "40817-03", сумма: 700 } }
