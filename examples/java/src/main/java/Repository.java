import java.sql.SQLException;

/** The repository runs one transaction at a time. A failed call raises an exception. */
interface Repository {
    void begin() throws SQLException;

    /** Inserts the event's inbox row. Returns false for a duplicate. */
    boolean tryInbox(String eventId) throws SQLException;

    void saveHistory(Event event) throws SQLException;

    void commit() throws SQLException;

    void rollback() throws SQLException;
}
