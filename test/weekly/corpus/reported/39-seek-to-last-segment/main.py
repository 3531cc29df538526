# https://github.com/linkedin/li-apache-kafka-clients/pull/5
# A large message comes in segments, and has the offset of its last one. A seek back to that offset leaves the
# earlier segments out, so the message is skipped.
import sys

sys.path.insert(0, "..")

import json
import time

import psycopg
from confluent_kafka import TopicPartition
from lib import FIXED, fetch, first_time, in_transaction, keep_consumer, log

TOPIC = "documents"


def save(db, segment, texts):
    """Saves a document that is complete, and says whether its segments are still needed."""
    event_id = segment["event_id"]
    if len(texts) < segment["parts"]:
        return not db.execute("SELECT FROM inbox WHERE event_id = %s", [event_id]).rowcount
    if first_time(db, event_id):
        body = " ".join(texts[part] for part in sorted(texts))
        db.execute("INSERT INTO documents VALUES (%s, %s)", [event_id, body])
    return False


def take(record, unfinished):
    try:
        segment = json.loads(record.value())
        event_id, part, text = segment["event_id"], segment["part"], segment["text"]
    except (ValueError, TypeError, KeyError):
        log(f"skipping the unreadable record at offset {record.offset()}")
        return
    if part == 1:
        unfinished.setdefault(event_id, {"start": record.offset(), "texts": {}})
    # A segment without a beginning belongs to a message from before the place where the reading began.
    if event_id in unfinished:
        texts = unfinished[event_id]["texts"]
        texts[part] = text
        if not in_transaction(save, segment, texts):
            del unfinished[event_id]


def earliest(unfinished, default):
    return min((message["start"] for message in unfinished.values()), default=default)


def run(consumer):
    buffers = {}
    consumer.subscribe([TOPIC], on_assign=lambda *_: buffers.clear())
    while True:
        for record in fetch(consumer):
            partition, offset = record.partition(), record.offset()
            unfinished = buffers.setdefault(partition, {})
            try:
                take(record, unfinished)
            except psycopg.Error as error:
                log(error)
                consumer.seek(TopicPartition(TOPIC, partition, earliest(unfinished, offset) if FIXED else offset))
                unfinished.clear()
                time.sleep(0.2)
            else:
                consumer.store_offsets(offsets=[TopicPartition(TOPIC, partition, earliest(unfinished, offset + 1))])


keep_consumer("archive", run)
