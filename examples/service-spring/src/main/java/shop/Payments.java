package shop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.springframework.util.StringUtils.hasText;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

@Component
class Payments {
    record Payment(String eventId, String customer, long amount) {
        boolean isValid() {
            return hasText(eventId) && hasText(customer) && amount > 0;
        }
    }

    private static final Logger log = LoggerFactory.getLogger(Payments.class);

    private final JdbcClient db;
    private final TransactionTemplate transaction;
    private final JsonMapper json;

    Payments(JdbcClient db, TransactionTemplate transaction, JsonMapper json) {
        this.db = db;
        this.transaction = transaction;
        this.json = json;
    }

    /** An exception leaves the offset uncommitted, and the error handler in {@link Shop} retries the record. */
    @KafkaListener(topics = "payments")
    void handle(ConsumerRecord<String, String> record) {
        try {
            var payment = record.value() == null ? null : json.readValue(record.value(), Payment.class);
            if (payment != null && payment.isValid()) transaction.executeWithoutResult(_ -> credit(payment));
            else park(record, "not a payment");
        } catch (JacksonException | DataIntegrityViolationException e) {
            park(record, e.getClass().getSimpleName());
        }
    }

    /** Writes the inbox row and the balance in one transaction, which makes the consumer idempotent. */
    private void credit(Payment payment) {
        // If another instance is processing the same event, this INSERT waits on the primary key.
        int inserted = db.sql("INSERT INTO inbox (event_id) VALUES (?) ON CONFLICT DO NOTHING")
                .param(payment.eventId())
                .update();
        if (inserted == 0) return;
        db.sql("""
                INSERT INTO accounts (customer, balance) VALUES (?, ?)
                ON CONFLICT (customer) DO UPDATE SET balance = accounts.balance + excluded.balance""")
                .params(payment.customer(), payment.amount())
                .update();
    }

    /** Dead-letters a poison record so that it does not block its partition. */
    private void park(ConsumerRecord<String, String> record, String reason) {
        log.warn("Parking offset {} of partition {}: {}", record.offset(), record.partition(), reason);
        byte[] value = record.value() == null ? null : record.value().getBytes(UTF_8);
        db.sql("""
                INSERT INTO dead_letters (topic, partition, record_offset, value, reason) VALUES (?, ?, ?, ?, ?)
                ON CONFLICT DO NOTHING""")
                .params(record.topic(), record.partition(), record.offset(), value, reason)
                .update();
    }
}
