topics:
  transfers: { partitions: 3 }
  wallet-activity: { partitions: 3 }
env: { FIXED: "1" }
processes:
  service:
    run: ${env.REPORTED_BUILD}/venv/bin/python -B main.py
input:
  - send:
      topic: transfers
      key: w1
      value: { event_id: e1, wallet: w1, amount: 30, memo: rent }
  - send:
      topic: transfers
      key: w2
      value: { event_id: e2, wallet: w2, amount: 50, memo: books }
# After UNKNOWN_SERVER_ERROR, confluent-kafka 2.16.2 lets the send look delivered, and raises a TypeError in unrelated code.
known:
  - { is: lost, in: wallet-activity, after: error }
