databases:
  shop: { setup: [./shop.sql] }
  billing: { setup: [./billing.sql] }
files:
  worker.properties: |
    bootstrap.servers=${kafka.brokers}
    listeners=http://127.0.0.1:${processes.connect.port}
    offset.storage.file.filename=${files}/offsets
    offset.flush.interval.ms=200
    plugin.discovery=service_load
    key.converter=org.apache.kafka.connect.storage.StringConverter
    value.converter=org.apache.kafka.connect.storage.StringConverter
  outbox.properties: |
    name=outbox
    connector.class=io.debezium.connector.postgresql.PostgresConnector
    plugin.name=pgoutput
    database.hostname=${databases.shop.host}
    database.port=${databases.shop.port}
    database.user=${databases.shop.user}
    database.password=${databases.shop.password}
    database.dbname=${databases.shop.database}
    topic.prefix=shop
    table.include.list=public.outbox
    snapshot.mode=no_data
    tombstones.on.delete=false
    poll.interval.ms=100
    retriable.restart.connector.wait.ms=1000
    transforms=outbox
    transforms.outbox.type=io.debezium.transforms.outbox.EventRouter
processes:
  shop: { run: node shop.mjs, database: shop }
  billing: { run: node billing.mjs, database: billing }
  connect:
    database: shop
    run: >-
      java -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp 'lib/*'
      org.apache.kafka.connect.cli.ConnectStandalone ${files}/worker.properties ${files}/outbox.properties
input:
  - http: { to: shop, post: /orders, json: { customer: anna, amount: 30 } }
  - http: { to: shop, post: /orders, json: { customer: anna, amount: 50 } }
recovery-timeout: 20s
known:
  - { is: needs-restart, origin: outbox.event.order, after: error }
