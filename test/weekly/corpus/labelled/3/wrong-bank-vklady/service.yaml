setup: [./schema.sql]
topics:
  zayavleniya: { partitions: 1 }
processes:
  app: node main.mjs
input:
  - send: { topic: zayavleniya, key: k1, value: { zayavlenie: ZV-11, klient: Gusev, summa: 150000, srok_dney: 181 } }
  - send: { topic: zayavleniya, key: k2, value: { zayavlenie: ZV-12, klient: Belova, summa: 60000, srok_dney: 91 } }
