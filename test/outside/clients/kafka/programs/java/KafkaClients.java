import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

public final class KafkaClients extends Lines {
  private volatile boolean isLeaving;
  private Thread member;

  private KafkaClients(String[] args) {
    super(args);
  }

  public static void main(String[] args) throws Exception {
    new KafkaClients(args).answer();
  }

  @Override
  void produce(String compression, List<ProducerRecord<byte[], byte[]>> records) throws Exception {
    var own = new HashMap<>(config);
    own.put("compression.type", compression);
    if (feature.equals("transactions")) own.put("transactional.id", clientId);
    try (var producer = new KafkaProducer<>(own, new ByteArraySerializer(), new ByteArraySerializer())) {
      if (feature.equals("transactions")) {
        producer.initTransactions();
        producer.beginTransaction();
      }
      for (var ack : records.stream().map(producer::send).toList()) ack.get();
    }
  }

  @Override
  void consume(String topic, String group) {
    var own = new HashMap<>(config);
    own.putAll(memberConfig);
    own.put("group.id", group);
    member = new Thread(() -> poll(own, topic));
    member.start();
  }

  private void poll(Map<String, Object> own, String topic) {
    try (var consumer = new KafkaConsumer<>(own, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      consumer.subscribe(List.of(topic));
      while (!isLeaving) {
        for (var record : consumer.poll(Duration.ofMillis(100))) {
          var next = Map.of(new TopicPartition(topic, record.partition()), new OffsetAndMetadata(record.offset() + 1));
          if (show(record)) consumer.commitSync(next);
        }
      }
    } catch (RuntimeException error) {
      tell("stopped", error);
    }
  }

  @Override
  void leave() throws InterruptedException {
    isLeaving = true;
    if (member != null) member.join();
  }
}
