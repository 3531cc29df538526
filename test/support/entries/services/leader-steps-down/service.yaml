setup: [./schema.sql]
processes:
  service: node index.cjs
  standby: node index.cjs
input:
  - http: { post: /orders, to: service, json: { event_id: e1, amount: 30 } }
  - http: { post: /orders, to: service, json: { event_id: e2, amount: 50 } }
on-slow-dependency: blocks
recovery-timeout: 15s
