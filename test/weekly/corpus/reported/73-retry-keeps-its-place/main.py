# https://github.com/cofin/litestar-queues/issues/114
# A retry resets queued_at to move a task behind newer ones, but the claim sorts by created_at. A failing task is
# claimed again and again, and the newer tasks wait.
import sys

sys.path.insert(0, "..")

import json
import os
from http.client import HTTPException
from urllib.request import Request, urlopen

from lib import FIXED, log, poll, serve

ORDER = "queued_at, created_at, id" if FIXED else "created_at"


def submit(db, task):
    db.execute("INSERT INTO tasks VALUES (%s, %s) ON CONFLICT DO NOTHING", [task["id"], task["image"]])


def resize(task):
    """Posts to a peer that drops repeats by their key."""
    headers = {"Content-Type": "application/json", "Idempotency-Key": task["id"]}
    body = json.dumps({"image": task["image"]}).encode()
    with urlopen(Request(f"{os.environ['IMAGES_URL']}/thumbnails", body, headers), timeout=5) as response:
        response.read()


def run_next(db):
    task = db.execute(
        f"SELECT * FROM tasks WHERE status = 'queued' ORDER BY {ORDER} LIMIT 1 FOR UPDATE SKIP LOCKED"
    ).fetchone()
    if not task:
        return False
    try:
        resize(task)
    except (OSError, HTTPException, ValueError) as error:
        log(error)
        db.execute("UPDATE tasks SET queued_at = clock_timestamp() WHERE id = %s", [task["id"]])
        return False
    db.execute("UPDATE tasks SET status = 'done' WHERE id = %s", [task["id"]])
    return True


poll(run_next)
serve({"/tasks": submit})
