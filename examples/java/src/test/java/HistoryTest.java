import static org.junit.jupiter.api.Assertions.fail;

import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the calls and the result of the handler, which SQL does not show. It needs no database. */
class HistoryTest {
    static final Event RESOLVED = new Event(
            "event-ticket-900", "ticket-42", "open", "resolved", OffsetDateTime.parse("2026-10-03T08:00:00Z"));
    static final Event CLOSED = new Event(
            "event-ticket-901", "ticket-42", "resolved", "closed", OffsetDateTime.parse("2026-10-03T08:01:00Z"));

    final Set<String> stored = new HashSet<>();

    @Test
    void newEvent() {
        deliver(RESOLVED, "begin, tryInbox, saveHistory, commit -> applied");
    }

    @Test
    void duplicate() {
        deliver(RESOLVED, "begin, tryInbox, saveHistory, commit -> applied");
        deliver(RESOLVED, "begin, tryInbox, rollback -> already-applied");
    }

    @Test
    void anotherEventOfTheTicket() {
        deliver(RESOLVED, "begin, tryInbox, saveHistory, commit -> applied");
        deliver(CLOSED, "begin, tryInbox, saveHistory, commit -> applied");
    }

    @Test
    void beginFails() {
        deliver(RESOLVED, "begin -> the same error", "begin");
        deliver(RESOLVED, "begin, tryInbox, saveHistory, commit -> applied");
    }

    @Test
    void tryInboxFails() {
        deliver(RESOLVED, "begin, tryInbox, rollback -> the same error", "tryInbox");
        deliver(RESOLVED, "begin, tryInbox, saveHistory, commit -> applied");
    }

    @Test
    void saveHistoryFails() {
        deliver(RESOLVED, "begin, tryInbox, saveHistory, rollback -> the same error", "saveHistory");
        deliver(RESOLVED, "begin, tryInbox, saveHistory, commit -> applied");
    }

    @Test
    void commitFails() {
        deliver(RESOLVED, "begin, tryInbox, saveHistory, commit, rollback -> the same error", "commit");
        deliver(RESOLVED, "begin, tryInbox, saveHistory, commit -> applied");
    }

    @Test
    void commitReplyIsLost() {
        deliver(RESOLVED, "begin, tryInbox, saveHistory, commit, rollback -> the same error", "reply");
        deliver(RESOLVED, "begin, tryInbox, rollback -> already-applied");
    }

    @Test
    void rollbackFailsForADuplicate() {
        deliver(RESOLVED, "begin, tryInbox, saveHistory, commit -> applied");
        deliver(RESOLVED, "begin, tryInbox, rollback -> already-applied", "rollback");
    }

    @Test
    void rollbackFailsAfterAnError() {
        deliver(RESOLVED, "begin, tryInbox, rollback -> the same error", "tryInbox", "rollback");
        deliver(RESOLVED, "begin, tryInbox, saveHistory, rollback -> the same error", "saveHistory", "rollback");
        deliver(RESOLVED, "begin, tryInbox, saveHistory, commit, rollback -> the same error", "commit", "rollback");
    }

    /** Delivers an event while the listed calls fail, and compares the calls and the result. */
    void deliver(Event event, String want, String... failures) {
        var repo = new FakeRepository(event, failures);
        String result;
        try {
            result = History.processHistoryOnce(repo, event);
        } catch (Exception error) {
            result = error == repo.firstError ? "the same error" : "another error: " + error;
        }
        var got = String.join(", ", repo.calls) + " -> " + result;
        if (!got.equals(want))
            fail("%s, failures %s%n got: %s%nwant: %s".formatted(event.eventId(), List.of(failures), got, want));
    }

    /** A repository in memory that records its calls. Each failure happens once. */
    class FakeRepository implements Repository {
        final Event event;
        final Set<String> failures;
        final List<String> calls = new ArrayList<>();
        SQLException firstError;

        FakeRepository(Event event, String... failures) {
            this.event = event;
            this.failures = new HashSet<>(List.of(failures));
        }

        @Override
        public void begin() throws SQLException {
            call("begin", true);
        }

        @Override
        public boolean tryInbox(String eventId) throws SQLException {
            call("tryInbox", event.eventId().equals(eventId));
            return !stored.contains(eventId);
        }

        @Override
        public void saveHistory(Event saved) throws SQLException {
            call("saveHistory", event.equals(saved));
        }

        @Override
        public void commit() throws SQLException {
            call("commit", true);
            stored.add(event.eventId());
            // The failure "reply" means that the server committed, but its reply was lost.
            throwIfFailing("reply");
        }

        @Override
        public void rollback() throws SQLException {
            call("rollback", true);
        }

        void call(String name, boolean hasRightArguments) throws SQLException {
            calls.add(hasRightArguments ? name : name + "(wrong arguments)");
            throwIfFailing(name);
        }

        void throwIfFailing(String name) throws SQLException {
            if (!failures.remove(name)) return;
            var error = new SQLException(name + " failed");
            if (firstError == null) firstError = error;
            throw error;
        }
    }
}
