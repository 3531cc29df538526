# https://github.com/Uninett/nav/issues/225
# The worker opens one database connection. Once that is lost, it logs an error on every round, and never opens another.
import sys

sys.path.insert(0, "..")

import os
import threading
import time

import psycopg
from lib import FIXED, log, serve


def connect():
    return psycopg.connect(
        os.environ["DATABASE_URL"], autocommit=True, connect_timeout=5, keepalives_idle=5, tcp_user_timeout=10000
    )


def submit(db, job):
    db.execute("INSERT INTO jobs VALUES (%s, %s, %s) ON CONFLICT DO NOTHING", [job["id"], job["device"], job["ports"]])


def run_next(db):
    with db.transaction():
        db.execute("SET LOCAL statement_timeout = '10s'")
        db.execute("SET LOCAL idle_in_transaction_session_timeout = '10s'")
        job = db.execute(
            """UPDATE jobs SET done_at = now()
               WHERE id = (SELECT id FROM jobs WHERE done_at IS NULL ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED)
               RETURNING device, ports"""
        ).fetchone()
        if job:
            db.execute("INSERT INTO inventory VALUES (%s, %s)", job)
    return job


def work():
    db = None
    while True:
        try:
            db = db or connect()
            if run_next(db):
                continue
        except psycopg.Error as error:
            log(error)
            if FIXED and db:
                db.close()
                db = None
        time.sleep(0.2)


threading.Thread(target=work, daemon=True).start()
serve({"/jobs": submit})
