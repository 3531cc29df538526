import java.sql.Connection;
import java.sql.SQLException;

record SqlRepository(Connection db) implements Repository {
    @Override
    public void begin() throws SQLException {
        db.setAutoCommit(false);
    }

    @Override
    public boolean tryInbox(String eventId) throws SQLException {
        try (var insert = db.prepareStatement(
                "INSERT INTO inbox(event_id) VALUES (?) ON CONFLICT (event_id) DO NOTHING RETURNING event_id")) {
            insert.setString(1, eventId);
            return insert.executeQuery().next();
        }
    }

    @Override
    public void saveHistory(Event event) throws SQLException {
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

    @Override
    public void commit() throws SQLException {
        db.commit();
    }

    @Override
    public void rollback() throws SQLException {
        db.rollback();
    }
}
