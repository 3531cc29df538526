# https://github.com/dpkp/kafka-python/issues/941
# The session timeout is five minutes. After a kill, the dead member keeps its partitions for that long, and the
# restarted consumer gets nothing.
import sys

sys.path.insert(0, "..")

from lib import FIXED, fetch, keep_consumer, once, retry


def award(db, purchase):
    db.execute(
        "INSERT INTO members VALUES (%s, %s) ON CONFLICT (id) DO UPDATE SET points = members.points + excluded.points",
        [purchase["member"], purchase["points"]],
    )


def run(consumer):
    consumer.subscribe(["purchases"])
    while True:
        for record in fetch(consumer):
            retry(once, record, award)
            consumer.store_offsets(record)


keep_consumer("loyalty", run, {"session.timeout.ms": 6000 if FIXED else 300000})
