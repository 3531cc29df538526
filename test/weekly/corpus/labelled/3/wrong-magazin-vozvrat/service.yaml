setup: [./schema.sql]
topics:
  vozvraty: { partitions: 1 }
processes:
  app: node main.mjs
input:
  - send: { topic: vozvraty, key: a, value: { ид: В-71, покупатель: Зуева, сумма: 2400 } }
  - send: { topic: vozvraty, key: b, value: { ид: В-72, покупатель: Громов, сумма: 990 } }
