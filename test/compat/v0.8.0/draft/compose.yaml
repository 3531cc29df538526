services:
  db:
    image: postgres:16
    environment: { POSTGRES_USER: shop, POSTGRES_PASSWORD: shop, POSTGRES_DB: shop }
    volumes: ["./schema.sql:/docker-entrypoint-initdb.d/schema.sql"]
  kafka:
    image: apache/kafka
    environment: { KAFKA_CREATE_TOPICS: "orders:2:1" }
  api:
    build: .
    command: sh -c 'node main.js --level $${LOG_LEVEL} --topic $$TOPIC'
    ports: ["8080:8080"]
    environment:
      DATABASE_URL: postgres://shop:shop@db:5432/shop
      KAFKA_BROKERS: kafka:9092
      PORT: 8080
      LOG_LEVEL: info
      TOPIC: orders
      GREETING: "Hello, $${env.USER} and $$HOME"
      JWT_SECRET: made-up
      PAYMENTS_URL: https://payments.example.com/v1
