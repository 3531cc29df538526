# https://github.com/SwissDataScienceCenter/renku-graph/issues/236
# A database error ends the thread that works through the event log. The process lives on and accepts events, but
# nothing handles them until a restart.
import sys

sys.path.insert(0, "..")

import threading
import time

import psycopg
from lib import FIXED, in_transaction, log, serve


def accept(db, commit):
    db.execute(
        "INSERT INTO event_log VALUES (%s, %s, %s) ON CONFLICT DO NOTHING",
        [commit["id"], commit["project"], commit["files"]],
    )


def process_oldest(db):
    event = db.execute(
        "SELECT * FROM event_log WHERE processed_at IS NULL ORDER BY created_at LIMIT 1 FOR UPDATE SKIP LOCKED"
    ).fetchone()
    if event:
        db.execute(
            """INSERT INTO projects VALUES (%(project)s, 1, %(files)s)
               ON CONFLICT (id) DO UPDATE
               SET commits = projects.commits + 1, files = projects.files + excluded.files""",
            event,
        )
        db.execute("UPDATE event_log SET processed_at = now() WHERE id = %(id)s", event)
    return event


def processor():
    while True:
        try:
            if in_transaction(process_oldest):
                continue
        except psycopg.Error as error:
            if not FIXED:
                raise
            log(error)
        time.sleep(0.2)


threading.Thread(target=processor, daemon=True).start()
serve({"/commits": accept})
