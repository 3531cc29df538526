"""Reads one record per line from standard input and prints one outcome for each."""

import json
import os
import sys
from contextlib import closing, suppress

import psycopg

FIELDS = ("event_id", "ticket_id", "from_status", "to_status", "changed_at")

TRY_INBOX = """INSERT INTO inbox(event_id) VALUES (%s)
    ON CONFLICT (event_id) DO NOTHING RETURNING event_id"""
SAVE_HISTORY = """INSERT INTO history_events(event_id, ticket_id, from_status, to_status, changed_at)
    VALUES (%s, %s, %s, %s, %s)"""


def process_history_once(conn: psycopg.Connection, event: dict) -> str:
    """Write the inbox and history rows in one transaction. If it raises, the outcome is unknown."""
    try:
        # psycopg sends BEGIN before the first statement.
        if conn.execute(TRY_INBOX, [event["event_id"]]).fetchone() is None:
            return "already-applied"
        conn.execute(SAVE_HISTORY, [event[field] for field in FIELDS])
        # After a failed commit the rows may still be stored. The inbox deduplicates the redelivery.
        conn.commit()
        return "applied"
    finally:
        with suppress(psycopg.Error):
            conn.rollback()  # Sends nothing after a commit.


def parse_event(line: bytes) -> dict:
    value = json.loads(line)["value"]
    if not isinstance(value, dict) or not all(isinstance(value.get(field), str) for field in FIELDS):
        raise ValueError("the value is not a ticket event")
    return value


def main() -> None:
    for line in sys.stdin.buffer:
        try:
            event = parse_event(line)
            # Each record gets a new connection, so no reconnect logic is needed. A real service would use a pool.
            with closing(psycopg.connect(os.environ["DATABASE_URL"])) as conn:
                outcome = process_history_once(conn, event)
        except (psycopg.Error, ValueError) as error:
            outcome = "unknown: " + str(error).partition("\n")[0]
        print(outcome, flush=True)


if __name__ == "__main__":
    main()
