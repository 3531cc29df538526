# go build -o bin/shop
# inbox-sim verify service.yaml

setup: [./migrations]

topics:
  payments: { partitions: 3 }
  order-events: { partitions: 3 }

# Every process gets DATABASE_URL, KAFKA_BROKERS and PORT.
processes:
  shop: { run: ./bin/shop }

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
