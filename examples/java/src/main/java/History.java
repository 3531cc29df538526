import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import org.json.JSONException;
import org.json.JSONObject;

/** Reads one record per line from standard input and prints one outcome for each. */
public class History {
    record Event(String eventId, String ticketId, String fromStatus, String toStatus, OffsetDateTime changedAt) {}

    /** Writes the inbox and history rows in one transaction. If it throws, the outcome is unknown. */
    static String processHistoryOnce(Connection db, Event event) throws SQLException {
        db.setAutoCommit(false);
        try {
            if (!tryInbox(db, event.eventId())) return "already-applied";
            saveHistory(db, event);
            // After a failed commit the rows may still be stored. The inbox deduplicates the redelivery.
            db.commit();
            return "applied";
        } finally {
            try {
                db.rollback(); // Sends nothing after a commit.
            } catch (SQLException ignored) {
                // Closing the connection rolls back too.
            }
        }
    }

    static boolean tryInbox(Connection db, String eventId) throws SQLException {
        try (var insert = db.prepareStatement(
                "INSERT INTO inbox(event_id) VALUES (?) ON CONFLICT (event_id) DO NOTHING RETURNING event_id")) {
            insert.setString(1, eventId);
            return insert.executeQuery().next();
        }
    }

    static void saveHistory(Connection db, Event event) throws SQLException {
        try (var insert = db.prepareStatement("""
                INSERT INTO history_events(event_id, ticket_id, from_status, to_status, changed_at)
                VALUES (?, ?, ?, ?, ?)""")) {
            insert.setString(1, event.eventId());
            insert.setString(2, event.ticketId());
            insert.setString(3, event.fromStatus());
            insert.setString(4, event.toStatus());
            insert.setObject(5, event.changedAt());
            insert.executeUpdate();
        }
    }

    static Event parseEvent(String line) {
        var value = new JSONObject(line).getJSONObject("value");
        return new Event(value.getString("event_id"), value.getString("ticket_id"), value.getString("from_status"),
                value.getString("to_status"), OffsetDateTime.parse(value.getString("changed_at")));
    }

    /** JDBC has its own URL format, so this reads the PG variables instead of DATABASE_URL. */
    static Connection connect() throws SQLException {
        var env = System.getenv();
        var url = "jdbc:postgresql://%s:%s/%s".formatted(env.get("PGHOST"), env.get("PGPORT"), env.get("PGDATABASE"));
        return DriverManager.getConnection(url, env.get("PGUSER"), env.get("PGPASSWORD"));
    }

    static String handle(String line) {
        try {
            var event = parseEvent(line);
            // Each record gets a new connection, so no reconnect logic is needed. A real service would use a pool.
            try (var db = connect()) {
                return processHistoryOnce(db, event);
            }
        } catch (SQLException | JSONException | DateTimeParseException error) {
            return "unknown: " + error.getMessage().replaceAll("\\s+", " ");
        }
    }

    public static void main(String[] args) throws IOException {
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line; (line = input.readLine()) != null; ) System.out.println(handle(line));
    }
}
