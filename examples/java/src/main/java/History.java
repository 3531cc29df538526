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
class History {
    /** Writes the inbox and history rows in one transaction. If it throws, the outcome is unknown. */
    static String processHistoryOnce(Repository repo, Event event) throws SQLException {
        repo.begin();
        var committed = false;
        try {
            if (!repo.tryInbox(event.eventId())) return "already-applied";
            repo.saveHistory(event);
            // After a failed commit the rows may still be stored. The inbox deduplicates the redelivery.
            repo.commit();
            committed = true;
            return "applied";
        } finally {
            try {
                if (!committed) repo.rollback();
            } catch (SQLException _) {
                // Its error must not replace the outcome.
            }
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
                return processHistoryOnce(new SqlRepository(db), event);
            }
        } catch (SQLException | JSONException | DateTimeParseException error) {
            return "unknown: " + error.getMessage().replaceAll("\\s+", " ");
        }
    }

    static void main() throws IOException {
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line; (line = input.readLine()) != null; ) IO.println(handle(line));
    }
}
