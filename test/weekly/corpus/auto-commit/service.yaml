setup: [./schema.sql]
processes:
  stock: { run: .venv/bin/python main.py }
input:
  - send: { topic: orders, key: tea, value: { id: e1, product: tea, amount: 2 } }
  - send: { topic: orders, key: tea, value: { id: e2, product: tea, amount: 3 } }
# The recovery timeout also limits how long a commit is held, and the timer comes after five seconds.
recovery-timeout: 8s
