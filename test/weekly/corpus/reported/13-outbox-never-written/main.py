# https://github.com/trickle-labs/pg-trickle/issues/660
# Every refresh of a summary should leave an event in the outbox. The function that writes it exists, but the
# refresh never calls it.
import sys

sys.path.insert(0, "..")

from lib import FIXED, enqueue, poll, send_oldest, serve


def announce(db, sale_id, shop, total):
    enqueue(db, "shop-totals", shop, {"event_id": f"refreshed-{sale_id}", "shop": shop, "total": total})


def record_sale(db, sale):
    sale_id, shop, amount = sale["id"], sale["shop"], sale["amount"]
    if not db.execute("INSERT INTO sales VALUES (%s, %s, %s) ON CONFLICT DO NOTHING", [sale_id, shop, amount]).rowcount:
        return
    summary = db.execute(
        """INSERT INTO shop_totals VALUES (%s, %s)
           ON CONFLICT (shop) DO UPDATE SET total = shop_totals.total + excluded.total RETURNING total""",
        [shop, amount],
    ).fetchone()
    if FIXED:
        announce(db, sale_id, shop, summary["total"])


poll(send_oldest)
serve({"/sales": record_sale})
