"""A billing consumer for `verify`. The environment chooses its group protocol and its bug."""

import json
import os
import signal
import sys
import traceback

import psycopg
from confluent_kafka import Consumer

BUG = os.environ["BUG"]
is_stopping = False


def stop(*_):
    global is_stopping
    is_stopping = True


def exit_at_once(*error):
    """With the consumer group protocol, librdkafka can hang while Python destroys a consumer that was not closed."""
    traceback.print_exception(*error)
    os._exit(1)


def charge(connection, order):
    with connection.transaction():
        marked = connection.execute("INSERT INTO inbox VALUES (%s) ON CONFLICT DO NOTHING", [order["event_id"]])
        if marked.rowcount == 1 or BUG == "ignores-inbox":
            connection.execute("INSERT INTO charges VALUES (%s, %s)", [order["event_id"], order["amount"]])


signal.signal(signal.SIGTERM, stop)
sys.excepthook = exit_at_once
consumer = Consumer(
    {
        "bootstrap.servers": os.environ["KAFKA_BROKERS"],
        "group.id": "billing",
        "group.protocol": os.environ["GROUP_PROTOCOL"],
        "auto.offset.reset": "earliest",
        "enable.auto.commit": False,
    }
)
consumer.subscribe(["orders"])
# Any error ends the process, and verify restarts it.
with psycopg.connect(os.environ["DATABASE_URL"], autocommit=True) as database:
    while not is_stopping:
        message = consumer.poll(0.1)
        if message is None or message.error():
            continue
        if BUG == "commits-first":
            consumer.commit(message, asynchronous=False)
        charge(database, json.loads(message.value()))
        if BUG != "commits-first":
            consumer.commit(message, asynchronous=False)
consumer.close()
