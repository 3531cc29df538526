# https://github.com/telstra/open-kilda/pull/1705
# Events are produced without a key. Those of one switch are spread over the partitions, and are read in any order.
import sys

sys.path.insert(0, "..")

import threading

from lib import FIXED, enqueue, fetch, keep_consumer, once, poll, retry, send_oldest, serve


def report(db, change):
    change_id, switch, state = change["id"], change["switch"], change["state"]
    db.execute("SELECT pg_advisory_xact_lock(2, hashtext(%s))", [switch])
    added = db.execute("INSERT INTO changes VALUES (%s, %s, %s) ON CONFLICT DO NOTHING", [change_id, switch, state])
    if added.rowcount:
        event = {"event_id": change_id, "switch": switch, "state": state}
        enqueue(db, "switch-events", switch if FIXED else None, event)


def update_topology(db, event):
    db.execute(
        "INSERT INTO switches VALUES (%s, %s) ON CONFLICT (id) DO UPDATE SET state = excluded.state",
        [event["switch"], event["state"]],
    )


def run(consumer):
    consumer.subscribe(["switch-events"])
    while True:
        for record in fetch(consumer):
            retry(once, record, update_topology)
            consumer.store_offsets(record)


poll(send_oldest)
threading.Thread(target=keep_consumer, args=("topology", run), daemon=True).start()
serve({"/changes": report})
