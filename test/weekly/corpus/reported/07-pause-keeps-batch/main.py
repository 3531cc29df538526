# https://github.com/zendesk/ruby-kafka/issues/552
# After a failure the consumer pauses the partition to try the record again later. The records that it has already
# fetched are still handled, so they overtake the failed one.
import sys
import time

sys.path.insert(0, "..")

import psycopg
from confluent_kafka import TopicPartition
from lib import FIXED, fetch, in_transaction, keep_consumer, log, once


def track(db, scan):
    db.execute(
        "INSERT INTO parcels VALUES (%s, %s) ON CONFLICT (id) DO UPDATE SET status = excluded.status",
        [scan["parcel"], scan["status"]],
    )


def run(consumer):
    paused = {}  # partition -> (position of the failed record, time to go on)

    def forget_pauses(_consumer, _partitions):
        if paused:
            consumer.resume([position for position, _ in paused.values()])
            paused.clear()

    consumer.subscribe(["scans"], on_revoke=forget_pauses)
    while True:
        for record in fetch(consumer, 100):
            if FIXED and record.partition() in paused:
                continue
            try:
                in_transaction(once, record, track)
                consumer.store_offsets(record)
            except psycopg.Error as error:
                log(error)
                position = TopicPartition(record.topic(), record.partition(), record.offset())
                consumer.pause([position])
                paused.setdefault(record.partition(), (position, time.monotonic() + 1))
        for partition, (position, until) in list(paused.items()):
            if time.monotonic() >= until:
                consumer.resume([position])
                consumer.seek(position)
                del paused[partition]


keep_consumer("tracking", run)
