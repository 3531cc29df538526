setup: [./schema.sql]
topics:
  returns: { partitions: 1 }
processes:
  app: node main.mjs
stubs:
  gateway: { json: { status: succeeded } }
env:
  PEER_URL: ${stubs.gateway.url}
input:
  - send: { topic: returns, key: r1, value: { rma: RMA-40, charge: ch_81, amount: 2599 } }
  - send: { topic: returns, key: r2, value: { rma: RMA-41, charge: ch_95, amount: 800 } }
