"""Reads Avro orders, and sends each customer's total as an Avro invoice, with the latest version of its schema."""
import os
import sys
import time
from datetime import datetime, timezone

import psycopg
from confluent_kafka import Consumer, Producer
from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.serialization import MessageField, SerializationContext, SerializationError

registry = SchemaRegistryClient({"url": os.environ["SCHEMA_REGISTRY_URL"], "basic.auth.user.info": "a:b"})
read_order = AvroDeserializer(registry)
write_invoice = AvroSerializer(registry, conf={"auto.register.schemas": False, "use.latest.version": True})
brokers = {"bootstrap.servers": os.environ["KAFKA_BROKERS"]}
producer = Producer(brokers)
consumer = Consumer({**brokers, "group.id": "billing", "auto.offset.reset": "earliest", "enable.auto.commit": False})


def store(order):
    """Returns the customer's total."""
    with psycopg.connect(os.environ["DATABASE_URL"], autocommit=True) as db:
        query = "SELECT coalesce(sum(cents), 0) FROM orders WHERE customer = %(customer)s AND id < %(id)s"
        earlier = db.execute(query, order).fetchone()[0]
        row = (order["id"], order["customer"], order["price"]["cents"])
        db.execute("INSERT INTO orders (id, customer, cents) VALUES (%s, %s, %s) ON CONFLICT DO NOTHING", row)
    return int(earlier) + order["price"]["cents"]


def handle(message):
    try:
        order = read_order(message.value(), SerializationContext("orders", MessageField.VALUE))
    except SerializationError:
        return
    if order is None:
        return
    invoice = {
        "event_id": f"invoice-{order['id']}",
        "customer": order["customer"],
        "total": store(order),
        "issued_at": datetime.now(timezone.utc),
    }
    errors = []
    value = write_invoice(invoice, SerializationContext("invoices", MessageField.VALUE))
    producer.produce("invoices", value, order["customer"], on_delivery=lambda error, _: error and errors.append(error))
    if producer.flush(30) or errors:
        raise RuntimeError(errors)


consumer.subscribe(["orders"])
while True:
    message = consumer.poll(0.2)
    while message and not message.error():
        try:
            handle(message)
            consumer.commit(message, asynchronous=False)
            break
        except Exception as error:
            print("will retry:", error, file=sys.stderr)
            time.sleep(0.3)
