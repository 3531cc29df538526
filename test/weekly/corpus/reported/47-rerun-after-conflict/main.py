# https://github.com/OCA/queue/issues/769
# Jobs that were queued together run at the same time and update the same row. One fails with a serialization error,
# and the queue runs it again, including the call that the rollback did not undo.
import sys

sys.path.insert(0, "..")

import json
import os
from urllib.request import Request, urlopen

from lib import FIXED, poll, serve

WORKERS = 2


def place(db, order):
    if db.execute("INSERT INTO orders VALUES (%s) ON CONFLICT DO NOTHING", [order["id"]]).rowcount == 1:
        for parcel in order["parcels"]:
            db.execute("INSERT INTO jobs VALUES (%s, %s)", [parcel, order["id"]])


def book_pickup(job):
    headers = {"Content-Type": "application/json"}
    if FIXED:
        headers["Idempotency-Key"] = f"pickup-{job['parcel']}"
    body = json.dumps({"order": job["order_id"], "parcel": job["parcel"]}).encode()
    with urlopen(Request(f"{os.environ['CARRIER_URL']}/pickups", body, headers), timeout=5) as response:
        response.read()


def run_oldest(db):
    db.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ")
    job = db.execute(
        "SELECT * FROM jobs WHERE done_at IS NULL ORDER BY created_at, parcel LIMIT 1 FOR UPDATE SKIP LOCKED"
    ).fetchone()
    if job:
        book_pickup(job)
        db.execute("UPDATE orders SET booked = booked + 1 WHERE id = %(order_id)s", job)
        db.execute("UPDATE jobs SET done_at = now() WHERE parcel = %(parcel)s", job)
    return job


for _ in range(WORKERS):
    poll(run_oldest)
serve({"/orders": place})
