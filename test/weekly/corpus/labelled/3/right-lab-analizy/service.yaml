setup: [./schema.sql]
processes:
  app: node main.mjs
input:
  - http:
      {
        put: /rezultaty,
        idempotent: true,
        json: { штрихкод: Л-90011, показатель: глюкоза, значение: 5.1, норма_до: 6.1 },
      }
  - http:
      {
        put: /rezultaty,
        idempotent: true,
        json: { штрихкод: Л-90012, показатель: холестерин, значение: 7.4, норма_до: 5.2 },
      }
