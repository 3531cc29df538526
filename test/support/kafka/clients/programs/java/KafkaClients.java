import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

public final class KafkaClients extends Lines implements ConsumerRebalanceListener {
  private volatile boolean isLeaving;
  private Thread member;
  private KafkaProducer<byte[], byte[]> transactional;
  private boolean hasAborted;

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
      if (feature.equals("transactions")) producer.commitTransaction();
    }
  }

  @Override
  void transact(String[] words) throws Exception {
    if (transactional == null) {
      var own = new HashMap<>(config);
      own.put("transactional.id", words[1]);
      transactional = new KafkaProducer<>(own, new ByteArraySerializer(), new ByteArraySerializer());
      transactional.initTransactions();
    }
    if (words[0].equals("begin")) {
      transactional.beginTransaction();
      for (var ack : recordsOf(words[2], words).stream().map(transactional::send).toList()) ack.get();
    } else if (words[0].equals("copy")) {
      memberConfig.put("max.poll.records", 1);
      join(words[2], words[4], (consumer, record) -> copy(consumer, record, words[3]));
    } else if (words[1].equals("commit")) transactional.commitTransaction();
    else transactional.abortTransaction();
  }

  private void copy(KafkaConsumer<byte[], byte[]> consumer, ConsumerRecord<byte[], byte[]> record, String to) {
    transactional.beginTransaction();
    transactional.send(new ProducerRecord<>(to, 0, record.key(), record.value(), record.headers()));
    transactional.flush();
    transactional.sendOffsetsToTransaction(offsetAfter(record), consumer.groupMetadata());
    if (hasAborted || record.headers().lastHeader("abort") == null) transactional.commitTransaction();
    else {
      hasAborted = true;
      transactional.abortTransaction();
      consumer.seek(new TopicPartition(record.topic(), record.partition()), record.offset());
    }
  }

  @Override
  void consume(String topic, String group) {
    join(topic, group, (consumer, record) -> {
      if (show(record)) consumer.commitSync(offsetAfter(record));
    });
  }

  private static Map<TopicPartition, OffsetAndMetadata> offsetAfter(ConsumerRecord<byte[], byte[]> record) {
    return Map.of(new TopicPartition(record.topic(), record.partition()), new OffsetAndMetadata(record.offset() + 1));
  }

  private void join(String topic, String group,
      BiConsumer<KafkaConsumer<byte[], byte[]>, ConsumerRecord<byte[], byte[]>> handler) {
    var own = new HashMap<>(config);
    own.putAll(memberConfig);
    own.put("group.id", group);
    member = new Thread(() -> {
      try (var consumer = new KafkaConsumer<>(own, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
        consumer.subscribe(List.of(topic), this);
        while (!isLeaving) for (var record : consumer.poll(Duration.ofMillis(100))) handler.accept(consumer, record);
      } catch (RuntimeException error) {
        tell("stopped", error);
      }
    });
    member.start();
  }

  @Override
  public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
    tellMoved("assigned", partitions);
  }

  @Override
  public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
    tellMoved("revoked", partitions);
  }

  private static void tellMoved(String kind, Collection<TopicPartition> partitions) {
    var numbers = partitions.stream().map(TopicPartition::partition).sorted().map(String::valueOf).toList();
    if (!numbers.isEmpty()) System.out.println(kind + " " + String.join(",", numbers));
  }

  @Override
  void leave() throws InterruptedException {
    isLeaving = true;
    if (member != null) member.join();
  }
}
