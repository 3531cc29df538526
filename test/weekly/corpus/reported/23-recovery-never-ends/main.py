# https://github.com/evolution-gaming/kafka-flow/issues/849
# Before it works, the consumer reads its snapshots up to an end offset that it asked for once. If the log is cut
# short in the meantime, it waits for that offset for ever.
import sys

sys.path.insert(0, "..")

import json
import time

from confluent_kafka import KafkaException, TopicPartition
from lib import FIXED, enqueue, fetch, keep_consumer, once, poll, retry, send_oldest

SNAPSHOTS = "cart-snapshots"


def add_item(db, item):
    cart = db.execute(
        """INSERT INTO carts VALUES (%s, 1, %s)
           ON CONFLICT (id) DO UPDATE SET items = carts.items + 1, total = carts.total + excluded.total
           RETURNING *""",
        [item["cart"], item["price"]],
    ).fetchone()
    enqueue(db, SNAPSHOTS, cart["id"], {"event_id": f"after-{item['event_id']}", **cart})


def restore(db, cart):
    db.execute(
        """INSERT INTO carts VALUES (%(id)s, %(items)s, %(total)s)
           ON CONFLICT (id) DO UPDATE SET items = excluded.items, total = excluded.total
           WHERE carts.items < excluded.items""",
        cart,
    )


def recover(consumer):
    position, target = consumer.get_watermark_offsets(TopicPartition(SNAPSHOTS, 0), timeout=5)
    consumer.assign([TopicPartition(SNAPSHOTS, 0, position)])
    progress = time.monotonic()
    while position < target:
        for record in fetch(consumer, 100):
            retry(restore, json.loads(record.value()))
            position, progress = record.offset() + 1, time.monotonic()
        if FIXED and time.monotonic() - progress > 2:
            raise KafkaException("the recovery stands still, so it starts again")
    consumer.unassign()


def run(consumer):
    recover(consumer)
    consumer.subscribe(["cart-items"])
    while True:
        for record in fetch(consumer):
            retry(once, record, add_item)
            consumer.store_offsets(record)


poll(send_oldest)
keep_consumer("carts", run)
