spring:
  main:
    banner-mode: "off"
  datasource:
    hikari:
      maximum-pool-size: 4
  modulith:
    events:
      jdbc.schema-initialization.enabled: true
      # A publication that a crash has left in one of these states counts as failed after this time.
      staleness: { published: 3s, processing: 3s, resubmission: 3s, check-intervall: 1s }

logging:
  level:
    org.apache.kafka: warn
