setup: [./schema.sql]
topics:
  marks: { partitions: 1 }
  grade-events: { partitions: 1 }
processes:
  app: node main.mjs
input:
  - send:
      {
        topic: marks,
        key: s-204,
        headers: { traceparent: 00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01 },
        value: { student: s-204, course: ALG2, revision: 1, score: 71 },
      }
  - send: { topic: marks, key: s-204, value: { student: s-204, course: ALG2, revision: 2, score: 84 } }
