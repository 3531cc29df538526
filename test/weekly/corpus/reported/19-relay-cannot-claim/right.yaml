setup: [./schema.sql]
topics:
  load-events: { partitions: 3 }
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
input:
  - http:
      post: /loads
      json: { id: l1, destination: Lyon, kilos: 800 }
      idempotent: true
  - http:
      post: /loads
      json: { id: l2, destination: Graz, kilos: 350 }
      idempotent: true
