# https://github.com/cjdev/kafka-rx/issues/3
# The consumer commits the offset of the record that it has handled, and not the next one. The group stays one
# record behind, and gets that record again after every restart.
import sys

sys.path.insert(0, "..")

from confluent_kafka import TopicPartition
from lib import FIXED, fetch, keep_consumer, once, retry


def add_donation(db, donation):
    db.execute(
        """INSERT INTO campaigns VALUES (%s, %s)
           ON CONFLICT (id) DO UPDATE SET raised = campaigns.raised + excluded.raised""",
        [donation["campaign"], donation["amount"]],
    )


def run(consumer):
    consumer.subscribe(["donations"])
    while True:
        for record in fetch(consumer):
            retry(once, record, add_donation)
            offset = record.offset() + 1 if FIXED else record.offset()
            consumer.store_offsets(offsets=[TopicPartition(record.topic(), record.partition(), offset)])


keep_consumer("campaigns", run)
