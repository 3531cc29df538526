setup: [./schema.sql]
topics:
  turniket: { partitions: 1 }
processes:
  app: node main.mjs
input:
  - send:
      {
        topic: turniket,
        key: u-15,
        value: { id_prokhoda: pr-9001, uchenik: u-15, napravlenie: vkhod, vremya: "2026-12-21T05:12:00Z" },
      }
  - send:
      {
        topic: turniket,
        key: u-27,
        value: { id_prokhoda: pr-9002, uchenik: u-27, napravlenie: vkhod, vremya: "2026-12-21T05:41:00Z" },
      }
