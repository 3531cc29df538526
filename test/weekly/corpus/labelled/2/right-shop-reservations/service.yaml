setup: [./schema.sql]
topics:
  zakazy: { partitions: 1 }
  rezervy: { partitions: 1 }
processes:
  priem: node main.mjs priem
  otpravka: node main.mjs otpravka
input:
  - send: { topic: zakazy, key: A-100, value: { nomer_zakaza: ZK-51, artikul: A-100, kolvo: 3 } }
  - send: { topic: zakazy, key: A-100, value: { nomer_zakaza: ZK-52, artikul: A-100, kolvo: 4 } }
