import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** How many records without a key go to one partition in a row. The partitions are random, so no schedule can show it. */
final class KeylessBatches {
  static final String NAME = "keyless-batches";
  private static final int PARTITIONS = 8;
  private static final int RUNS = 15;

  private KeylessBatches() {}

  static List<String> measure(Gateway gateway) throws Exception {
    Map<String, Object> config = Map.of("bootstrap.servers", gateway.bootstrap());
    try (Admin admin = Admin.create(config)) {
      admin.createTopics(List.of(new NewTopic(NAME, PARTITIONS, (short) 1))).all().get();
    }
    List<String> lines = new ArrayList<>();
    for (int bytes : new int[] {100, 1000, 5000})
      try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
        lines.add(bytes + " bytes: " + usualRun(producer, "x".repeat(bytes)) + " records");
      }
    return lines;
  }

  /** The client may draw the same partition twice, so the most frequent length counts. */
  private static int usualRun(KafkaProducer<String, String> producer, String value) throws Exception {
    Map<Integer, Integer> counts = new HashMap<>();
    int last = -1;
    int length = 0;
    for (int runs = 0; runs < RUNS; length++) {
      int partition = producer.send(new ProducerRecord<>(NAME, value)).get().partition();
      if (length > 0 && partition != last) {
        counts.merge(length, 1, Integer::sum);
        length = 0;
        runs++;
      }
      last = partition;
    }
    return Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
  }
}
