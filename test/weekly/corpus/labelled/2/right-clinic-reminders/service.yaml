setup: [./schema.sql]
topics:
  zapisi: { partitions: 2 }
stubs:
  sms: { json: { prinyato: true } }
env:
  SMS_URL: ${stubs.sms.url}
processes:
  app: node main.mjs
input:
  - send:
      {
        topic: zapisi,
        key: p17,
        value: { nomer_talona: T-3301, telefon: "+79000000017", vrach: terapevt, vremya: "2027-02-03T09:30:00Z" },
      }
  - send:
      {
        topic: zapisi,
        key: p42,
        value: { nomer_talona: T-3302, telefon: "+79000000042", vrach: okulist, vremya: "2027-02-04T12:00:00Z" },
      }
