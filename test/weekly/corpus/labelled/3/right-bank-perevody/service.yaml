setup: [./schema.sql]
processes:
  app: node main.mjs
input:
  - http:
      {
        post: /perevody,
        idempotent: true,
        headers: { Idempotency-Key: p-1001 },
        json: { schet_s: 40817-01, schet_na: 40817-02, summa: 1500 },
      }
  - http:
      {
        post: /perevody,
        idempotent: true,
        headers: { Idempotency-Key: p-1002 },
        json: { schet_s: 40817-02, schet_na: 40817-01, summa: 320 },
      }
