import java.time.OffsetDateTime;

/** Event is a ticket status change. */
record Event(String eventId, String ticketId, String fromStatus, String toStatus, OffsetDateTime changedAt) {}
