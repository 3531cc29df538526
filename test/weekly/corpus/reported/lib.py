"""Plumbing for the Python services: database, inbox, outbox, Kafka and HTTP."""

import json
import os
import sys
import threading
import time
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg
from confluent_kafka import Consumer, KafkaException, Producer
from psycopg.rows import dict_row

FIXED = os.environ.get("FIXED") == "1"
BROKERS = os.environ["KAFKA_BROKERS"]
local = threading.local()


def log(problem):
    print(problem, file=sys.stderr)


def disconnect():
    if getattr(local, "db", None):
        local.db.close()
    local.db = None


@contextmanager
def transaction():
    """Runs a transaction on the connection of this thread, which is replaced after an error."""
    try:
        if not getattr(local, "db", None):
            local.db = psycopg.connect(
                os.environ["DATABASE_URL"],
                autocommit=True,
                row_factory=dict_row,
                connect_timeout=5,
                keepalives_idle=5,
                tcp_user_timeout=10000,
            )
            local.db.execute("SET statement_timeout = '10s'")
            local.db.execute("SET idle_in_transaction_session_timeout = '10s'")
        with local.db.transaction():
            yield local.db
    except Exception:
        disconnect()
        raise


def in_transaction(work, *args):
    with transaction() as db:
        return work(db, *args)


def retry(work, *args):
    """Runs work in a transaction until it succeeds."""
    while True:
        try:
            return in_transaction(work, *args)
        except psycopg.Error as error:
            log(error)
            time.sleep(0.2)


def poll(work):
    """Runs work in transactions in the background, and rests when it fails or finds nothing to do."""

    def loop():
        while True:
            try:
                if in_transaction(work):
                    continue
            except Exception as error:
                log(error)
            time.sleep(0.2)

    threading.Thread(target=loop, daemon=True).start()


def first_time(db, event_id):
    """Records the event in the inbox, and says whether it is new."""
    return db.execute("INSERT INTO inbox (event_id) VALUES (%s) ON CONFLICT DO NOTHING", [event_id]).rowcount == 1


def enqueue(db, topic, key, event):
    db.execute("INSERT INTO outbox (topic, key, payload) VALUES (%s, %s, %s)", [topic, key, json.dumps(event)])


def publish(row):
    """Sends an outbox row and waits for the broker's answer."""
    if getattr(local, "producer", None) is None:
        local.producer = Producer(
            {
                "bootstrap.servers": BROKERS,
                "enable.idempotence": True,
                "message.timeout.ms": 5000,
                "reconnect.backoff.max.ms": 2000,
            }
        )
    answers = []
    try:
        local.producer.produce(
            row["topic"], json.dumps(row["payload"]), row["key"], on_delivery=lambda error, _: answers.append(error)
        )
        local.producer.flush(8)
        if answers != [None]:
            raise RuntimeError(f"not delivered: {answers}")
    except Exception:
        local.producer = None
        raise


def send_oldest(db):
    """Sends the oldest unsent row, marks it and returns it. One copy at a time does so."""
    if not db.execute("SELECT pg_try_advisory_xact_lock(1) AS leader").fetchone()["leader"]:
        return None
    row = db.execute("SELECT * FROM outbox WHERE sent_at IS NULL ORDER BY id LIMIT 1").fetchone()
    if row:
        publish(row)
        db.execute("UPDATE outbox SET sent_at = now() WHERE id = %s", [row["id"]])
    return row


def keep_consumer(group, run, settings=None):
    """Calls run with a consumer, and with a new one after an error. Only stored offsets are committed."""
    while True:
        consumer = Consumer(
            {
                "bootstrap.servers": BROKERS,
                "group.id": group,
                "auto.offset.reset": "earliest",
                "enable.auto.offset.store": False,
                "auto.commit.interval.ms": 200,
                "session.timeout.ms": 6000,
                "heartbeat.interval.ms": 1000,
                "fetch.wait.max.ms": 200,
                "reconnect.backoff.max.ms": 2000,
                **(settings or {}),
            }
        )
        try:
            run(consumer)
        except KafkaException as error:
            log(error)
        consumer.close()
        time.sleep(0.2)


def fetch(consumer, limit=1):
    """Returns the records that arrive within 200 ms."""
    records = []
    for record in consumer.consume(limit, 0.2):
        if not record.error():
            records.append(record)
        elif record.error().fatal():
            raise KafkaException(record.error())
        else:
            log(record.error())
    return records


def once(db, record, handle):
    """Handles the event of a record, unless it is in the inbox or can never be read."""
    try:
        event = json.loads(record.value())
        event_id = event["event_id"]
    except (ValueError, TypeError, KeyError):
        log(f"skipping the unreadable record at offset {record.offset()}")
        return
    if first_time(db, event_id):
        handle(db, event)


def serve(routes):
    """Serves POST routes by path, each in a transaction. A database error becomes 503."""

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            status = 200
            try:
                if self.path in routes:
                    in_transaction(routes[self.path], json.loads(body))
                else:
                    status = 404
            except (ValueError, TypeError, KeyError):
                status = 400
            except psycopg.Error as error:
                log(error)
                status = 503
            disconnect()
            self.send_response(status)
            self.send_header("Content-Length", "0")
            self.end_headers()

    ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()


retry(lambda db: db.execute("SELECT 1"))
