# https://github.com/goldsky-io/streamling/pull/61
# A checkpoint waits in a buffer, and travels to the sink with the next batch. On SIGTERM, the source leaves its loop
# without sending it, so the last batch is not committed, and the next start sends that batch again.
import sys

sys.path.insert(0, "..")

import json
import signal
import threading
import time

from lib import FIXED, fetch, keep_consumer, log, publish

stopping = threading.Event()


def write(record):
    """Keeps the id of the event, so that readers can drop repeats."""
    try:
        event = json.loads(record.value())
        payload = {name: event[name] for name in ("event_id", "wallet", "amount")}
    except (ValueError, TypeError, KeyError):
        return log(f"skipping the unreadable record at offset {record.offset()}")
    while True:
        try:
            return publish({"topic": "wallet-activity", "key": record.key(), "payload": payload})
        except Exception as error:
            log(error)
            time.sleep(0.2)


def sink(consumer, batch, checkpoints):
    """A checkpoint is the last record of a partition in an earlier batch."""
    for record in checkpoints:
        consumer.store_offsets(record)
    for record in batch:
        write(record)


def source(consumer):
    checkpoints = {}
    consumer.subscribe(["transfers"], on_revoke=lambda *_: checkpoints.clear())
    while not stopping.is_set():
        batch = fetch(consumer, 100)
        sink(consumer, batch, checkpoints.values())
        checkpoints = {record.partition(): record for record in batch}
    if FIXED:
        sink(consumer, [], checkpoints.values())
    consumer.close()
    sys.exit()


signal.signal(signal.SIGTERM, lambda *_: stopping.set())
keep_consumer("pipeline", source)
