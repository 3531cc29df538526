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
      # The client chooses the id, so it may repeat the request.
      idempotent: true
  # Two records in one partition show whether a failed one is skipped.
  - send:
      topic: payments
      key: anna
      value: { event_id: p1, customer: anna, amount: 30 }
  - send:
      topic: payments
      key: anna
      value: { event_id: p2, customer: anna, amount: 50 }
