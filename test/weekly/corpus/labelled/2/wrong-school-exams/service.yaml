setup: [./schema.sql]
topics:
  submissions: { partitions: 1 }
processes:
  app: node main.mjs
input:
  - send: { topic: submissions, key: s-11, value: { submissionId: sub-801, student: s-11, exam: CHEM1, score: 48 } }
  - send: { topic: submissions, key: s-12, value: { submissionId: sub-802, student: s-12, exam: CHEM1, score: 77 } }
