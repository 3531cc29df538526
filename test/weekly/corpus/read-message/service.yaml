setup: [./schema.sql]
processes:
  stock: { run: ./bin/stock }
input:
  - send: { topic: orders, key: tea, value: { id: e1, product: tea, amount: 2 } }
  - send: { topic: orders, key: tea, value: { id: e2, product: tea, amount: 3 } }
recovery-timeout: 3s
