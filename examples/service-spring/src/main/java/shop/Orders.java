package shop;

import static org.springframework.util.StringUtils.hasText;

import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;
import tools.jackson.databind.json.JsonMapper;

@RestController
class Orders {
    /** The client-generated id is an idempotency key: a request that got no response is safe to retry. */
    record Order(String id, String customer, long total) {}

    /** The id is stored with the event, so it stays the same when the relay resends the event. */
    record OrderPlaced(UUID eventId, Order order) {}

    private final JdbcClient db;
    private final JsonMapper json;

    Orders(JdbcClient db, JsonMapper json) {
        this.db = db;
        this.json = json;
    }

    /** Stores the order and its event in one transaction, which avoids a dual write to Kafka. */
    @PostMapping("/orders")
    @ResponseStatus(HttpStatus.CREATED)
    @Transactional
    public void place(@RequestBody Order order) {
        if (!hasText(order.id()) || !hasText(order.customer()) || order.total() <= 0) {
            throw new ResponseStatusException(
                    HttpStatus.BAD_REQUEST, "an order needs an id, a customer and a positive total");
        }
        int inserted = db.sql("INSERT INTO orders (id, customer, total) VALUES (?, ?, ?) ON CONFLICT (id) DO NOTHING")
                .params(order.id(), order.customer(), order.total())
                .update();
        if (inserted == 0) return;
        db.sql("INSERT INTO outbox (topic, key, payload) VALUES ('order-events', ?, ?::jsonb)")
                .params(order.id(), json.writeValueAsString(new OrderPlaced(UUID.randomUUID(), order)))
                .update();
    }
}
