"""Right in all but one thing: by default, a timer commits the offset of a record as soon as poll() has returned it."""

import json
import os
import sys
import time

import psycopg
from confluent_kafka import Consumer


def reserve_once(db, event):
    with db.transaction():
        if db.execute("INSERT INTO inbox VALUES (%(id)s) ON CONFLICT DO NOTHING", event).rowcount:
            db.execute(
                """INSERT INTO stock VALUES (%(product)s, %(amount)s)
                ON CONFLICT (product) DO UPDATE SET reserved = stock.reserved + excluded.reserved""",
                event,
            )


db = psycopg.connect(os.environ["DATABASE_URL"], autocommit=True)
consumer = Consumer(
    {"bootstrap.servers": os.environ["KAFKA_BROKERS"], "group.id": "stock", "auto.offset.reset": "earliest"}
)
consumer.subscribe(["orders"])

while True:
    record = consumer.poll(1)
    if record is None or record.error():
        continue
    while True:
        try:
            if db.closed:
                db = psycopg.connect(os.environ["DATABASE_URL"], autocommit=True)
            reserve_once(db, json.loads(record.value()))
            break
        except psycopg.Error as error:
            print(error, file=sys.stderr)
            time.sleep(0.05)
