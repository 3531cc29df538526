setup: [./migrations, { run: ./bin/api migrate, cwd: migrations, env: { STEP: all } }]
topics:
  orders: { partitions: 3 }
env:
  DB_DSN: ${postgres.url}
  PAYMENTS_URL: ${stubs.payments.url}
files:
  app.conf: "listen = ${processes.api.port}, default = $${port:8080}"
  config/relay.conf: { from: ./relay.conf }
processes:
  api: { run: ./bin/api, cwd: "${files}", env: { HTTP_ADDR: "127.0.0.1:${port}" }, port: 8080 }
  relay: ./bin/relay
stubs:
  payments: { status: 201, json: { ok: true }, port: 8081 }
  mail: { body: <ok/>, content-type: text/xml }
  audit: {}
postgres: { port: 5433, connects: later }
kafka: { port: 9093 }
input:
  - send: { topic: orders, key: anna, value: { id: e1, amount: 1.50 }, headers: { source: web }, partition: 2 }
  - send: { topic: orders, key: boris, file: ./events.jsonl }
  - http: { to: api, post: /orders, json: { customer: anna }, headers: { X-Request-Id: r1 }, idempotent: true }
  - http: { to: api, put: /orders/1, form: { note: tea & milk } }
  - http: { to: api, patch: /orders/1, body: paid }
  - http: { to: api, get: /orders/1 }
  - http: { to: api, delete: /orders/1 }
ignore: [audit_log, outbox.note]
patience: 10s
start-timeout: 2m
parallel: false
