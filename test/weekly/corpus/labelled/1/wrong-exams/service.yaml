setup: [./schema.sql]
topics:
  exam-submissions: { partitions: 1 }
processes:
  grader: node main.mjs
input:
  - send: { topic: exam-submissions, key: maya, value: { submissionId: s-71, student: maya, exam: BIO-2, score: 48 } }
  - send: { topic: exam-submissions, key: liam, value: { submissionId: s-72, student: liam, exam: BIO-2, score: 81 } }
  - send: { topic: exam-submissions, key: maya, value: { submissionId: s-73, student: maya, exam: BIO-2, score: 66 } }
