import psycopg

from process import FIELDS

TRY_INBOX = """INSERT INTO inbox(event_id) VALUES (%s)
    ON CONFLICT (event_id) DO NOTHING RETURNING event_id"""
SAVE_HISTORY = """INSERT INTO history_events(event_id, ticket_id, from_status, to_status, changed_at)
    VALUES (%s, %s, %s, %s, %s)"""


class SqlRepository:
    """The connection is in autocommit mode, so only begin() starts a transaction."""

    def __init__(self, conn: psycopg.Connection) -> None:
        self.conn = conn

    def begin(self) -> None:
        self.conn.execute("BEGIN")

    def try_inbox(self, event_id: str) -> bool:
        return self.conn.execute(TRY_INBOX, [event_id]).fetchone() is not None

    def save_history(self, event: dict) -> None:
        self.conn.execute(SAVE_HISTORY, [event[field] for field in FIELDS])

    def commit(self) -> None:
        self.conn.commit()

    def rollback(self) -> None:
        self.conn.rollback()
