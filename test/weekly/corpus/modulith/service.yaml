setup: [./schema.sql]
env:
  SPRING_DATASOURCE_URL: ${postgres.jdbc}
  SPRING_DATASOURCE_USERNAME: ${postgres.user}
  SPRING_DATASOURCE_PASSWORD: ${postgres.password}
  SPRING_KAFKA_BOOTSTRAP_SERVERS: ${kafka.brokers}
  SERVER_ADDRESS: 127.0.0.1
processes:
  shop:
    run: java -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar target/shop.jar --server.port=${port}
input:
  - http: { post: /orders, json: { id: o1, customer: anna, total: 70 }, idempotent: true }
  - http: { post: /orders, json: { id: o2, customer: boris, total: 20 }, idempotent: true }
recovery-timeout: 15s
