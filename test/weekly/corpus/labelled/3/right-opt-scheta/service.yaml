setup: [./schema.sql]
topics:
  otgruzki: { partitions: 1 }
processes:
  app: node main.mjs
input:
  - send: { topic: otgruzki, key: a, value: { отгрузка: ОТ-88, покупатель: ООО Ромашка, сумма: 18400.50 } }
  - send: { topic: otgruzki, key: b, value: { отгрузка: ОТ-89, покупатель: ИП Седов, сумма: 7200 } }
