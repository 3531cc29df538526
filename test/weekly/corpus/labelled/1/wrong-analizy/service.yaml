setup: [./schema.sql]
topics:
  rezultaty: { partitions: 1 }
  vracham: { partitions: 1 }
processes:
  laboratoriya: node main.mjs
input:
  - send: { topic: rezultaty, key: К-10, value: { проба: П-501, карта: К-10, показатель: калий, значение: 4.2 } }
  - send: { topic: rezultaty, key: К-11, value: { проба: П-502, карта: К-11, показатель: калий, значение: 6.9 } }
