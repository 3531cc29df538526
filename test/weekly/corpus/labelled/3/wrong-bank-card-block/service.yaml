setup: [./schema.sql]
topics:
  card-reports: { partitions: 1 }
processes:
  app: node main.mjs
stubs:
  wallet: {}
env:
  PEER_URL: ${stubs.wallet.url}
input:
  - send: { topic: card-reports, key: card-1, value: { reportId: rep-1, cardId: card-1, reason: stolen } }
  - send: { topic: card-reports, key: card-2, value: { reportId: rep-2, cardId: card-2, reason: lost } }
