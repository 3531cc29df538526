setup: [./schema.sql]
topics:
  marks: { partitions: 1 }
processes:
  app: node main.mjs
input:
  - send:
      { topic: marks, key: mia, value: { student: mia, assignment: essay-3, score: 71, revision: 1, teacher: holt } }
  - send:
      { topic: marks, key: mia, value: { student: mia, assignment: essay-3, score: 78, revision: 2, teacher: reyes } }
