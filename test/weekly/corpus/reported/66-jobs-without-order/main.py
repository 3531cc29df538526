# https://github.com/camptocamp/tilecloud-chain/pull/3731
# The query that picks the next job has no ORDER BY, so PostgreSQL may return a later job before an earlier one.
import sys

sys.path.insert(0, "..")

from lib import FIXED, poll, serve

ORDER = "ORDER BY created_at, id" if FIXED else ""


def submit(db, job):
    db.execute("INSERT INTO jobs VALUES (%s, %s, %s) ON CONFLICT DO NOTHING", [job["id"], job["layer"], job["style"]])


def run_next(db):
    if not db.execute("SELECT pg_try_advisory_xact_lock(1) AS leader").fetchone()["leader"]:
        return None
    job = db.execute(f"SELECT * FROM jobs WHERE status = 'created' {ORDER} LIMIT 1").fetchone()
    if job:
        db.execute(
            "INSERT INTO layers VALUES (%s, %s) ON CONFLICT (id) DO UPDATE SET style = excluded.style",
            [job["layer"], job["style"]],
        )
        db.execute("UPDATE jobs SET status = 'done' WHERE id = %s", [job["id"]])
    return job


poll(run_next)
serve({"/jobs": submit})
