setup: [./schema.sql]
topics:
  articles: { partitions: 3 }
stubs:
  search: {}
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
    env:
      SEARCH_URL: ${stubs.search.url}
input:
  - http:
      post: /articles
      json: { id: a1, title: Sourdough }
      idempotent: true
  - http:
      post: /articles
      json: { id: a2, title: Espresso }
      idempotent: true
