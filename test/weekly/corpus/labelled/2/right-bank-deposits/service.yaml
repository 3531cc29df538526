setup: [./schema.sql]
topics:
  vklady: { partitions: 1 }
processes:
  app: node main.mjs
input:
  - http: { put: /vklady, idempotent: true, json: { zayavka: Z-610, klient: ivanova, summa: 250000, srok_mes: 6 } }
  - http: { put: /vklady, idempotent: true, json: { zayavka: Z-611, klient: petrov, summa: 90000, srok_mes: 12 } }
