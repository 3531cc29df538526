import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * The client of the bench. For each line "BROKERS TOPIC COUNT" it creates the topic, produces COUNT records, consumes
 * and commits them in a group, and prints the milliseconds that this took. One first record is not timed: it brings
 * the connections, the producer id and the assignment.
 */
public final class Load {
  private static final byte[] VALUE = "{\"type\":\"OrderPaid\",\"total\":900,\"note\":\"%s\"}".formatted("x".repeat(58))
      .getBytes(StandardCharsets.UTF_8);

  public static void main(String[] args) throws Exception {
    var input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; ) {
      String[] words = line.split(" ");
      System.out.println(round(words[0], words[1], Integer.parseInt(words[2])));
    }
  }

  private static double round(String brokers, String topic, int count) throws Exception {
    Map<String, Object> config = Map.of("bootstrap.servers", brokers);
    Map<String, Object> member = Map.of("bootstrap.servers", brokers, "group.id", topic, "auto.offset.reset", "earliest",
        "enable.auto.commit", false);
    try (var admin = Admin.create(config);
        var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
        var consumer = new KafkaConsumer<>(member, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      admin.createTopics(List.of(new NewTopic(topic, 3, (short) 1))).all().get();
      consumer.subscribe(List.of(topic));
      pass(producer, consumer, topic, 1);
      long begun = System.nanoTime();
      pass(producer, consumer, topic, count);
      double milliseconds = (System.nanoTime() - begun) / 1e6;
      consumer.unsubscribe();
      admin.deleteTopics(List.of(topic)).all().get();
      return milliseconds;
    }
  }

  private static void pass(
      KafkaProducer<byte[], byte[]> producer, KafkaConsumer<byte[], byte[]> consumer, String topic, int count)
      throws Exception {
    List<Future<?>> acks = new ArrayList<>();
    for (int number = 0; number < count; number++) {
      acks.add(producer.send(new ProducerRecord<>(topic, ("order-" + number).getBytes(StandardCharsets.UTF_8), VALUE)));
    }
    for (var ack : acks) ack.get();
    for (int left = count; left > 0; ) {
      int polled = consumer.poll(Duration.ofSeconds(30)).count();
      if (polled == 0) throw new IllegalStateException(left + " records have not arrived");
      left -= polled;
    }
    consumer.commitSync();
  }
}
