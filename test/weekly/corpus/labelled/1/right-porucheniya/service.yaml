setup: [./schema.sql]
stubs:
  shlyuz: { json: { результат: принято } }
env:
  GATEWAY_URL: ${stubs.shlyuz.url}
processes:
  api: node main.mjs api
  worker: node main.mjs worker
input:
  - http:
      {
        to: api,
        post: /porucheniya,
        idempotent: true,
        json: { заявка: ЗВ-7001, счёт: "40702810001", получатель: ООО Ромашка, сумма: 15000 },
      }
  - http:
      {
        to: api,
        post: /porucheniya,
        idempotent: true,
        json: { заявка: ЗВ-7002, счёт: "40702810001", получатель: ИП Орлов, сумма: 4200 },
      }
