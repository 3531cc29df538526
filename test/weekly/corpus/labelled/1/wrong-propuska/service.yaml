setup: [./schema.sql]
topics:
  zachisleniya: { partitions: 1 }
stubs:
  skud: { json: { token: test-token } }
env:
  SKUD_URL: ${stubs.skud.url}
processes:
  propuska: node main.mjs
input:
  - send: { topic: zachisleniya, key: У-1, value: { приказ: 45-к, ученик: Лебедев Артём, класс: 5А, карта: "A0431" } }
  - send: { topic: zachisleniya, key: У-2, value: { приказ: 46-к, ученик: Морозова Вера, класс: 7Б, карта: "A0432" } }
