setup: [./schema.sql]
topics:
  zayavki: { partitions: 1 }
processes:
  app: node main.mjs
stubs:
  sms: { json: { принято: true } }
env:
  PEER_URL: ${stubs.sms.url}
input:
  - send:
      {
        topic: zayavki,
        key: z1,
        value:
          { заявка: З-501, пациент: Орлова, телефон: "+70000000001", врач: терапевт, начало: "2027-02-03T09:30:00Z" },
      }
  - send:
      {
        topic: zayavki,
        key: z2,
        value: { заявка: З-502, пациент: Ким, телефон: "+70000000002", врач: окулист, начало: "2027-02-04T11:00:00Z" },
      }
