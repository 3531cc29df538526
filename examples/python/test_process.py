"""Tests the calls and the result of the handler, which SQL does not show. It needs no database."""

import unittest

from process import process_history_once

RESOLVED = {
    "event_id": "event-ticket-900",
    "ticket_id": "ticket-42",
    "from_status": "open",
    "to_status": "resolved",
    "changed_at": "2026-10-03T08:00:00Z",
}
CLOSED = {
    "event_id": "event-ticket-901",
    "ticket_id": "ticket-42",
    "from_status": "resolved",
    "to_status": "closed",
    "changed_at": "2026-10-03T08:01:00Z",
}


class FakeRepository:
    """A repository in memory that records its calls. Each failure happens once."""

    def __init__(self, stored: set, event: dict, failures: tuple) -> None:
        self.stored = stored
        self.event = event
        self.failures = set(failures)
        self.calls = []
        self.first_error = None

    def begin(self) -> None:
        self._call("begin")

    def try_inbox(self, event_id: str) -> bool:
        self._call("try_inbox", event_id == self.event["event_id"])
        return event_id not in self.stored

    def save_history(self, event: dict) -> None:
        self._call("save_history", event == self.event)

    def commit(self) -> None:
        self._call("commit")
        self.stored.add(self.event["event_id"])
        # The failure "reply" means that the server committed, but its reply was lost.
        self._fail("reply")

    def rollback(self) -> None:
        self._call("rollback")

    def _call(self, name: str, has_right_arguments: bool = True) -> None:
        self.calls.append(name if has_right_arguments else f"{name}(wrong arguments)")
        self._fail(name)

    def _fail(self, name: str) -> None:
        if name in self.failures:
            self.failures.remove(name)
            error = Exception(f"{name} failed")
            self.first_error = self.first_error or error
            raise error


class ProcessHistoryOnceTest(unittest.TestCase):
    def setUp(self) -> None:
        self.stored = set()

    def deliver(self, event: dict, want: str, *failures: str) -> None:
        """Delivers an event while the listed calls fail, and compares the calls and the result."""
        repo = FakeRepository(self.stored, event, failures)
        try:
            result = process_history_once(repo, dict(event))
        except Exception as error:
            result = "the same error" if error is repo.first_error else f"another error: {error!r}"
        got = f"{', '.join(repo.calls)} -> {result}"
        if got != want:
            self.fail(f"{event['event_id']}, failures {list(failures)}\n got: {got}\nwant: {want}")

    def test_new_event(self) -> None:
        self.deliver(RESOLVED, "begin, try_inbox, save_history, commit -> applied")

    def test_duplicate(self) -> None:
        self.deliver(RESOLVED, "begin, try_inbox, save_history, commit -> applied")
        self.deliver(RESOLVED, "begin, try_inbox, rollback -> already-applied")

    def test_another_event_of_the_ticket(self) -> None:
        self.deliver(RESOLVED, "begin, try_inbox, save_history, commit -> applied")
        self.deliver(CLOSED, "begin, try_inbox, save_history, commit -> applied")

    def test_begin_fails(self) -> None:
        self.deliver(RESOLVED, "begin -> the same error", "begin")
        self.deliver(RESOLVED, "begin, try_inbox, save_history, commit -> applied")

    def test_try_inbox_fails(self) -> None:
        self.deliver(RESOLVED, "begin, try_inbox, rollback -> the same error", "try_inbox")
        self.deliver(RESOLVED, "begin, try_inbox, save_history, commit -> applied")

    def test_save_history_fails(self) -> None:
        self.deliver(RESOLVED, "begin, try_inbox, save_history, rollback -> the same error", "save_history")
        self.deliver(RESOLVED, "begin, try_inbox, save_history, commit -> applied")

    def test_commit_fails(self) -> None:
        self.deliver(RESOLVED, "begin, try_inbox, save_history, commit, rollback -> the same error", "commit")
        self.deliver(RESOLVED, "begin, try_inbox, save_history, commit -> applied")

    def test_commit_reply_is_lost(self) -> None:
        self.deliver(RESOLVED, "begin, try_inbox, save_history, commit, rollback -> the same error", "reply")
        self.deliver(RESOLVED, "begin, try_inbox, rollback -> already-applied")

    def test_rollback_fails_for_a_duplicate(self) -> None:
        self.deliver(RESOLVED, "begin, try_inbox, save_history, commit -> applied")
        self.deliver(RESOLVED, "begin, try_inbox, rollback -> already-applied", "rollback")

    def test_rollback_fails_after_an_error(self) -> None:
        self.deliver(RESOLVED, "begin, try_inbox, rollback -> the same error", "try_inbox", "rollback")
        self.deliver(RESOLVED, "begin, try_inbox, save_history, rollback -> the same error", "save_history", "rollback")
        self.deliver(RESOLVED, "begin, try_inbox, save_history, commit, rollback -> the same error", "commit", "rollback")


if __name__ == "__main__":
    unittest.main()
