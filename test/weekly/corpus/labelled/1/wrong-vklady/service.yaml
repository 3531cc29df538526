setup: [./schema.sql]
topics:
  popolneniya: { partitions: 1 }
processes:
  vklady: node main.mjs
input:
  - send: { topic: popolneniya, key: VK-1, value: { kod_operacii: op-41, vklad: VK-1, summa: 10000 } }
  - send: { topic: popolneniya, key: VK-2, value: { kod_operacii: op-42, vklad: VK-2, summa: 2500 } }
