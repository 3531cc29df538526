# https://github.com/OpenLineage/OpenLineage/issues/2559
# Each event has the id of its own run as its key. The events of a run and of its parent go to different partitions,
# and are read in any order.
import sys

sys.path.insert(0, "..")

import threading

from lib import FIXED, enqueue, fetch, keep_consumer, once, poll, retry, send_oldest, serve


def report(db, event):
    run_id, state = event["run"], event["state"]
    root = event.get("parent", run_id)
    db.execute("SELECT pg_advisory_xact_lock(2, hashtext(%s))", [root])
    if db.execute("INSERT INTO run_states VALUES (%s, %s) ON CONFLICT DO NOTHING", [run_id, state]).rowcount:
        payload = {"event_id": f"{run_id}-{state}", "root": root, "run": run_id, "state": state}
        enqueue(db, "lineage", root if FIXED else run_id, payload)


def extend_timeline(db, event):
    db.execute(
        """INSERT INTO timelines VALUES (%s, ARRAY[%s::text])
           ON CONFLICT (root) DO UPDATE SET steps = timelines.steps || excluded.steps""",
        [event["root"], f"{event['run']} {event['state']}"],
    )


def run(consumer):
    consumer.subscribe(["lineage"])
    while True:
        for record in fetch(consumer):
            retry(once, record, extend_timeline)
            consumer.store_offsets(record)


poll(send_oldest)
threading.Thread(target=keep_consumer, args=("timelines", run), daemon=True).start()
serve({"/run-events": report})
