setup: [./schema.sql]
topics:
  stolovaya: { partitions: 1 }
processes:
  app: node main.mjs
input:
  - send:
      { topic: stolovaya, key: petrov-5b, value: { id_prohoda: pr-1, uchenik: petrov-5b, menyu: zavtrak, cena: 85 } }
  - send: { topic: stolovaya, key: petrov-5b, value: { id_prohoda: pr-2, uchenik: petrov-5b, menyu: obed, cena: 160 } }
