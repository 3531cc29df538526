processes:
  stock: exec node ../../../support/services/shop.mjs two-transactions
input:
  - send: { topic: orders, key: tea, value: { id: e1, product: tea, amount: 2 } }
  - send: { topic: orders, key: tea, value: { id: e2, product: tea, amount: 3 } }
patience: 3s
known:
  - { is: lost, in: stock, after: [kill, error] }
