# https://github.com/InditexTech/scs-outbox/pull/94
# The relay publishes a row and archives it in one transaction. If the archive refuses the content, the
# transaction rolls back, and the row is published again on every round.
import sys

sys.path.insert(0, "..")

import psycopg
from lib import FIXED, enqueue, poll, send_oldest, serve


def list_product(db, product):
    sku, title = product["sku"], product["title"]
    if db.execute("INSERT INTO products VALUES (%s, %s) ON CONFLICT DO NOTHING", [sku, title]).rowcount:
        enqueue(db, "product-events", sku, {"event_id": f"listed-{sku}", "sku": sku, "title": title})


def archive(db, row):
    db.execute("INSERT INTO event_archive VALUES (%s, %s)", [row["payload"]["event_id"], row["payload"]["title"]])
    db.execute("DELETE FROM outbox WHERE id = %s", [row["id"]])


def relay(db):
    row = send_oldest(db)
    if row and not FIXED:
        archive(db, row)
    return row


def archive_sent(db):
    row = db.execute(
        "SELECT * FROM outbox WHERE sent_at IS NOT NULL AND NOT archive_refused LIMIT 1 FOR UPDATE SKIP LOCKED"
    ).fetchone()
    if row:
        try:
            with db.transaction():
                archive(db, row)
        except psycopg.errors.StringDataRightTruncation:
            db.execute("UPDATE outbox SET archive_refused = true WHERE id = %s", [row["id"]])
    return row


poll(relay)
if FIXED:
    poll(archive_sent)
serve({"/products": list_product})
