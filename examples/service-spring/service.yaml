# mvn -q package
# inbox-sim verify service.yaml

setup: [./migrations]

topics:
  payments: { partitions: 3 }
  order-events: { partitions: 3 }

env:
  SPRING_DATASOURCE_URL: ${postgres.jdbc}
  SPRING_DATASOURCE_USERNAME: ${postgres.user}
  SPRING_DATASOURCE_PASSWORD: ${postgres.password}
  SPRING_KAFKA_BOOTSTRAP_SERVERS: ${kafka.brokers}

processes:
  shop:
    # The service starts many times, and these options speed up startup.
    run: java -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar target/shop.jar
    env:
      SERVER_ADDRESS: 127.0.0.1
      SERVER_PORT: ${port}

input:
  - http:
      to: shop
      post: /orders
      json: { id: o1, customer: anna, total: 70 }
      # The id is an idempotency key, so the request is safe to repeat.
      idempotent: true
  # Two records in one partition also test a backlog, and a poison record between them.
  - send:
      topic: payments
      key: anna
      value: { event_id: p1, customer: anna, amount: 30 }
  - send:
      topic: payments
      key: anna
      value: { event_id: p2, customer: anna, amount: 50 }
