from typing import Protocol

FIELDS = ("event_id", "ticket_id", "from_status", "to_status", "changed_at")


class Repository(Protocol):
    """The repository runs one transaction at a time. A failed call raises an exception."""

    def begin(self) -> None: ...

    def try_inbox(self, event_id: str) -> bool:
        """Inserts the event's inbox row. Returns false for a duplicate."""
        ...

    def save_history(self, event: dict) -> None: ...

    def commit(self) -> None: ...

    def rollback(self) -> None: ...


def process_history_once(repo: Repository, event: dict) -> str:
    """Write the inbox and history rows in one transaction. If it raises, the outcome is unknown."""
    repo.begin()
    committed = False
    try:
        if not repo.try_inbox(event["event_id"]):
            return "already-applied"
        repo.save_history(event)
        # After a failed commit the rows may still be stored. The inbox deduplicates the redelivery.
        repo.commit()
        committed = True
        return "applied"
    finally:
        if not committed:
            try:
                repo.rollback()
            except Exception:
                pass  # Its error must not replace the outcome.
