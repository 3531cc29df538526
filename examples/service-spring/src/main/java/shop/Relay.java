package shop;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
class Relay {
    record Row(long id, String topic, String key, String payload) {}

    private final JdbcClient db;
    private final KafkaTemplate<String, String> kafka;

    Relay(JdbcClient db, KafkaTemplate<String, String> kafka) {
        this.db = db;
        this.kafka = kafka;
    }

    /**
     * Marks rows only after Kafka has acknowledged them. A failure in between sends them again, and consumers
     * deduplicate by event_id (at-least-once delivery).
     */
    @Scheduled(fixedDelay = 200)
    @Transactional
    public void publishBatch() {
        // SKIP LOCKED lets several relays share the rows. If you need per-key ordering, run one relay.
        var rows = db.sql("""
                SELECT id, topic, key, payload FROM outbox
                WHERE sent_at IS NULL ORDER BY id LIMIT 500 FOR UPDATE SKIP LOCKED""")
                .query(Row.class)
                .list();
        if (rows.isEmpty()) return;
        // send() only queues a record. Without the wait, a failed send would be marked too.
        var acks = rows.stream().map(row -> kafka.send(row.topic(), row.key(), row.payload()));
        CompletableFuture.allOf(acks.toArray(CompletableFuture[]::new)).orTimeout(10, TimeUnit.SECONDS).join();
        db.sql("UPDATE outbox SET sent_at = now() WHERE id IN (:ids)")
                .param("ids", rows.stream().map(Row::id).toList())
                .update();
    }
}
