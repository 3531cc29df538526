setup: [./schema.sql]
topics:
  zayavki-na-vozvrat: { partitions: 1 }
  nachislit-na-koshelek: { partitions: 1 }
processes:
  vozvraty: node main.mjs
input:
  - send:
      {
        topic: zayavki-na-vozvrat,
        key: pok-4,
        value: { nomer_zayavki: V-61, pokupatel: pok-4, tovar: utyug, summa: 3200 },
      }
  - send:
      {
        topic: zayavki-na-vozvrat,
        key: pok-9,
        value: { nomer_zayavki: V-62, pokupatel: pok-9, tovar: fen, summa: 1800 },
      }
