setup: [./schema.sql]
topics:
  exam-submissions: { partitions: 1 }
processes:
  app: node main.mjs
input:
  - send: { topic: exam-submissions, key: noah, value: { submissionId: s-1, student: noah, exam: algebra, score: 54 } }
  - send: { topic: exam-submissions, key: ivy, value: { submissionId: s-2, student: ivy, exam: algebra, score: 88 } }
