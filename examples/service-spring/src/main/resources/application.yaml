spring:
  main:
    banner-mode: "off"
  jackson:
    property-naming-strategy: SNAKE_CASE
  datasource:
    hikari:
      maximum-pool-size: 4
  kafka:
    consumer:
      group-id: shop
      # A group without a committed offset must not skip what is already in the log.
      auto-offset-reset: earliest
    listener:
      # Commit a record's offset after the listener returns.
      ack-mode: record
  task:
    scheduling:
      shutdown:
        # Let the relay finish its batch.
        await-termination: true
        await-termination-period: 15s

logging:
  level:
    org.apache.kafka: warn
