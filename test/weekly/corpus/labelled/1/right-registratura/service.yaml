setup: [./schema.sql]
topics:
  talony: { partitions: 1 }
processes:
  registratura: node main.mjs
input:
  - http: { post: /zapis, idempotent: true, json: { polis: "7700001", priem: terapevt-0900 } }
  - http: { post: /zapis, idempotent: true, json: { polis: "7700002", priem: lor-1030 } }
