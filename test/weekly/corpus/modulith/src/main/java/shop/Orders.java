package shop;

import java.util.UUID;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.modulith.events.Externalized;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@RestController
class Orders {
    public record Order(String id, String customer, long total) {}

    /** The id of the publication does not reach Kafka, so the event needs one of its own. */
    @Externalized("orders-placed::#{#this.order().id()}")
    public record OrderPlaced(UUID eventId, Order order) {}

    private final JdbcClient db;
    private final ApplicationEventPublisher events;

    Orders(JdbcClient db, ApplicationEventPublisher events) {
        this.db = db;
        this.events = events;
    }

    @PostMapping("/orders")
    @ResponseStatus(HttpStatus.CREATED)
    @Transactional
    public void place(@RequestBody Order order) {
        int inserted = db.sql("INSERT INTO orders VALUES (?, ?, ?) ON CONFLICT DO NOTHING")
                .params(order.id(), order.customer(), order.total())
                .update();
        if (inserted > 0) events.publishEvent(new OrderPlaced(UUID.randomUUID(), order));
    }
}
