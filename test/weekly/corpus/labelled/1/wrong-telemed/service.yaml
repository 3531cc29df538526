setup: [./schema.sql]
topics:
  konsultacii: { partitions: 1 }
  priglasheniya: { partitions: 1 }
processes:
  telemed: node main.mjs
input:
  - send:
      {
        topic: konsultacii,
        key: pac-3,
        value: { nomerZapisi: Z-210, pacient: pac-3, vrach: Orlova, nachalo: "2027-01-20T10:00:00Z" },
      }
  - send:
      {
        topic: konsultacii,
        key: pac-8,
        value: { nomerZapisi: Z-211, pacient: pac-8, vrach: Gusev, nachalo: "2027-01-20T11:30:00Z" },
      }
