# Drafted from ./compose.yaml. Resolve each item of "todo", and then delete it.
# Values written in compose files and Dockerfiles are copied, even secrets.
todo:
  - Build api in the folder ".".
  - Confirm that none of these variables names a real server or gives access to one. When verify starts, it reads JWT_SECRET from ./app.env.
  - Add two or three records or requests to "input".
env-files:
  app: ./app.env
processes:
  api:
    run: node main.js
    env:
      DATABASE_URL: postgres://${postgres.user}:${postgres.password}@${postgres.address}/${postgres.database}
      JWT_SECRET: ${env-files.app.JWT_SECRET}
input: []
#  - send: { topic: orders, key: anna, value: { id: e1 } }
#  - http: { post: /orders, json: { customer: anna } }
