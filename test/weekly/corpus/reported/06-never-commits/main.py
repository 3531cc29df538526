# https://github.com/confluentinc/librdkafka/issues/1076
# The consumer never commits an offset. Whenever it joins the group again, the client's default puts it at the end
# of the topic, past all that arrived while it was away.
import sys

sys.path.insert(0, "..")

from lib import FIXED, fetch, keep_consumer, once, retry


def record_reading(db, reading):
    db.execute(
        """INSERT INTO consumption VALUES (%s, %s)
           ON CONFLICT (meter) DO UPDATE SET kwh = consumption.kwh + excluded.kwh""",
        [reading["meter"], reading["kwh"]],
    )


def run(consumer):
    consumer.subscribe(["readings"])
    while True:
        for record in fetch(consumer):
            retry(once, record, record_reading)
            if FIXED:
                consumer.store_offsets(record)


keep_consumer("consumption", run, {"auto.offset.reset": "earliest" if FIXED else "latest"})
