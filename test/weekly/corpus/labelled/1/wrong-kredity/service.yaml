setup: [./schema.sql]
processes:
  api: node main.mjs
input:
  - http:
      {
        post: /soglasheniya,
        idempotent: true,
        json: { заявление: З-81, договор: КД-204, ставка: 17.5, срокМесяцев: 48 },
      }
  - http:
      {
        post: /soglasheniya,
        idempotent: true,
        json: { заявление: З-82, договор: КД-377, ставка: 15.9, срокМесяцев: 24 },
      }
