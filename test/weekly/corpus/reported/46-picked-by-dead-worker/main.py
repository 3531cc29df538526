# https://github.com/janbjorge/pgqueuer/issues/475
# A picked job belongs to the worker that picked it. After a crash the new worker has another id, and nothing checks
# the job's heartbeat, so the job stays picked.
import sys

sys.path.insert(0, "..")

import threading
import time
import uuid

from lib import FIXED, retry, serve

WORKER = uuid.uuid4()
ABANDONED = "heartbeat_at < now() - interval '2 seconds'" if FIXED else "false"


def submit(db, job):
    db.execute(
        "INSERT INTO jobs VALUES (%s, %s, %s, %s) ON CONFLICT DO NOTHING",
        [job["id"], job["customer"], job["hours"], job["rate"]],
    )


def pick(db):
    return db.execute(
        f"""UPDATE jobs SET status = 'picked', worker = %(worker)s, heartbeat_at = now()
            WHERE id = (
              SELECT id FROM jobs
              WHERE status = 'queued' OR (status = 'picked' AND (worker = %(worker)s OR {ABANDONED}))
              ORDER BY created_at LIMIT 1 FOR UPDATE SKIP LOCKED)
            RETURNING *""",
        {"worker": WORKER},
    ).fetchone()


def write_invoice(db, job):
    finished = db.execute(
        "UPDATE jobs SET status = 'done', worker = NULL WHERE id = %s AND worker = %s", [job["id"], WORKER]
    )
    if finished.rowcount == 1:
        db.execute("INSERT INTO invoices VALUES (%s, %s, %s)", [job["id"], job["customer"], job["hours"] * job["rate"]])


def work():
    while True:
        if job := retry(pick):
            retry(write_invoice, job)
        else:
            time.sleep(0.2)


threading.Thread(target=work, daemon=True).start()
serve({"/jobs": submit})
