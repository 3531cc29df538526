package shop;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.util.backoff.FixedBackOff;

/** A shop with a transactional outbox ({@link Orders}, {@link Relay}) and an inbox ({@link Payments}). */
@SpringBootApplication
@EnableScheduling
public class Shop {
    static void main(String[] args) {
        SpringApplication.run(Shop.class, args);
    }

    /** By default, Spring logs a record after ten failures and skips it, so a short outage loses it. */
    @Bean
    DefaultErrorHandler errorHandler() {
        return new DefaultErrorHandler(new FixedBackOff(200, FixedBackOff.UNLIMITED_ATTEMPTS));
    }
}
