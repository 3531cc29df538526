setup: [./schema.sql]
stubs:
  ekvayring: { json: { rezultat: ok } }
env:
  EKV_URL: ${stubs.ekvayring.url}
processes:
  app: node main.mjs
input:
  - http: { post: /oplaty, idempotent: true, json: { nomer_zakaza: ZK-300, karta: tok_a1, summa: 5400 } }
  - http: { post: /oplaty, idempotent: true, json: { nomer_zakaza: ZK-301, karta: tok_b2, summa: 990 } }
