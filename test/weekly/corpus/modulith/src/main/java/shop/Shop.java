package shop;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.modulith.events.FailedEventPublications;
import org.springframework.modulith.events.ResubmissionOptions;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** A shop whose outbox is the event publication registry of Spring Modulith. */
@SpringBootApplication
@EnableScheduling
public class Shop {
    private final FailedEventPublications failed;

    Shop(FailedEventPublications failed) {
        this.failed = failed;
    }

    public static void main(String[] args) {
        SpringApplication.run(Shop.class, args);
    }

    /** The registry only keeps a publication that has failed. To send it again is up to the application. */
    @Scheduled(fixedDelay = 500)
    void resubmit() {
        failed.resubmit(ResubmissionOptions.defaults());
    }
}
