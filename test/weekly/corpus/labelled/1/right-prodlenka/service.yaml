setup: [./schema.sql]
topics:
  oplaty: { partitions: 1 }
stubs:
  kassa: { json: { token: test-token, status: prinyat } }
env:
  KASSA_URL: ${stubs.kassa.url}
processes:
  buhgalteriya: node main.mjs
input:
  - send: { topic: oplaty, key: D-15, value: { nomerPlatezha: P-9001, dogovor: D-15, summa: 3000 } }
  - send: { topic: oplaty, key: D-15, value: { nomerPlatezha: P-9002, dogovor: D-15, summa: 1500 } }
