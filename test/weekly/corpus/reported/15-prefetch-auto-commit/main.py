# https://github.com/apache/kafka/pull/623
# The consumer fetches the next batch before it works on the current one. Auto-commit takes the position of the
# fetch, so it covers records that nobody has handled yet.
import sys

sys.path.insert(0, "..")

from lib import FIXED, fetch, keep_consumer, once, retry


def receive(db, delivery):
    db.execute(
        "INSERT INTO stock VALUES (%s, %s) ON CONFLICT (sku) DO UPDATE SET units = stock.units + excluded.units",
        [delivery["sku"], delivery["units"]],
    )


def run(consumer):
    consumer.subscribe(["deliveries"])
    ahead = []
    while True:
        current, ahead = ahead, fetch(consumer, 100)
        for record in current:
            retry(once, record, receive)
            if FIXED:
                consumer.store_offsets(record)


keep_consumer("stock", run, {"enable.auto.offset.store": not FIXED})
