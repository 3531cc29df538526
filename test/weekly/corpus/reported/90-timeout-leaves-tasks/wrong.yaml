setup: [./schema.sql]
stubs:
  searcher: {}
processes:
  service:
    run: node main.mjs
    env:
      SEARCHER_URL: ${stubs.searcher.url}
input:
  - http:
      post: /jobs
      json: { id: j1, term: timeout, archives: [march, april] }
      idempotent: true
  - http:
      post: /jobs
      json: { id: j2, term: denied, archives: [april] }
      idempotent: true
