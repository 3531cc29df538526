setup: [./schema.sql]
topics:
  zakazy-sobrany: { partitions: 1 }
processes:
  app: node main.mjs
stubs:
  perevozchik: { json: { token: t-77, stoimost: 390 } }
env:
  PEER_URL: ${stubs.perevozchik.url}
input:
  - send: { topic: zakazy-sobrany, key: Z-31, value: { zakaz: Z-31, adres: "Tver, Sadovaya 4", ves_g: 1200 } }
  - send: { topic: zakazy-sobrany, key: Z-32, value: { zakaz: Z-32, adres: "Omsk, Mira 17", ves_g: 450 } }
