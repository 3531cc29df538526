# Drafted from ./compose.yaml. Resolve each item of "todo", and then delete it.
todo:
  - Possible secrets of api were not copied (JWT_SECRET). If the placeholder does not work, write a test value or ${env.NAME}.
  - Build api in the folder ".".
  - Check the responses of the stubs (payments). By default, a stub returns 200 and {}.
  - Add two or three records or requests to "input".
setup:
  - ./schema.sql
topics:
  orders:
    partitions: 2
stubs:
  payments: {}
processes:
  api:
    run: node main.js --level $${LOG_LEVEL} --topic $TOPIC
    env:
      DATABASE_URL: postgres://${postgres.user}:${postgres.password}@${postgres.address}/${postgres.database}
      KAFKA_BROKERS: ${kafka.brokers}
      PORT: ${port}
      LOG_LEVEL: info
      TOPIC: orders
      GREETING: Hello, $${env.USER} and $HOME
      JWT_SECRET: not-copied
      PAYMENTS_URL: ${stubs.payments.url}/v1
input: []
#  - send: { topic: orders, key: anna, value: { id: e1 } }
#  - http: { post: /orders, json: { customer: anna } }
