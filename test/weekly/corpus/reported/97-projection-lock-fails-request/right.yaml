setup: [./schema.sql]
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
input:
  - http:
      post: /enrollments
      json: { student: anna, course: algebra }
      idempotent: true
  - http:
      post: /enrollments
      json: { student: ben, course: biology }
      idempotent: true
  - http:
      post: /enrollments
      json: { student: ben, course: algebra }
      idempotent: true
