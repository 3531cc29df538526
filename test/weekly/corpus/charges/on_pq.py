import json, os, threading, time
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.request import Request, urlopen

import psycopg2
from pq import PQ


def connect():
    return closing(psycopg2.connect(os.environ["DATABASE_URL"]))


def charge_next(queue):
    # The job stays locked until this transaction ends, and a rollback returns it to the queue.
    with queue as cursor:
        job = queue.get(block=False)
        if job:
            headers = {"Idempotency-Key": job.data["id"], "Content-Type": "application/json"}
            urlopen(Request(os.environ["BANK_URL"] + "/charges", json.dumps(job.data).encode(), headers), timeout=5).close()
            cursor.execute("UPDATE orders SET status = 'paid' WHERE id = %s", [job.data["id"]])
        return job


def work():
    while True:
        try:
            with connect() as connection:
                queue = PQ(connection)["charges"]
                while True:
                    if not charge_next(queue):
                        time.sleep(0.3)
        except Exception as error:
            print(repr(error), flush=True)
            time.sleep(0.3)


class Orders(BaseHTTPRequestHandler):
    def do_POST(self):
        order = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        try:
            with connect() as connection:
                queue = PQ(connection)["charges"]
                with queue as cursor:
                    cursor.execute("INSERT INTO orders VALUES (%(id)s, %(amount)s) ON CONFLICT DO NOTHING", order)
                    if cursor.rowcount:
                        queue.put(order)
            self.send_response(202)
        except psycopg2.Error:
            self.send_response(500)
        self.end_headers()


with connect() as setup:
    check = setup.cursor()
    check.execute("SELECT to_regclass('queue')")
    if not check.fetchone()[0]:
        PQ(setup).create()
threading.Thread(target=work, daemon=True).start()
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Orders).serve_forever()
