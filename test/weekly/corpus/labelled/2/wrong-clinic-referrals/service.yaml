setup: [./schema.sql]
topics:
  referrals: { partitions: 1 }
processes:
  app: node main.mjs
input:
  - http: { post: /referrals, idempotent: true, json: { номер: Н-4410, пациент: Смирнов, исследование: МРТ } }
  - http: { post: /referrals, idempotent: true, json: { номер: Н-4411, пациент: Козлова, исследование: УЗИ } }
