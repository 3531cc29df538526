import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** What a new consumer finds in a partition. */
record Logs(Admin admin, String bootstrap) {
  /** A record has its offset before it if it follows a gap. */
  String describe(TopicPartition partition, IsolationLevel isolation) throws Exception {
    long start = offset(partition, OffsetSpec.earliest(), isolation);
    long end = offset(partition, OffsetSpec.latest(), isolation);
    String range = isolation == IsolationLevel.READ_COMMITTED ? "committed to " : "from " + start + " to ";
    StringBuilder line = new StringBuilder(Names.own(partition.toString()) + ": " + range + end);
    Map<String, Object> config = Map.of("bootstrap.servers", bootstrap, "isolation.level", isolation.toString());
    try (var reader = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      reader.assign(List.of(partition));
      reader.seek(partition, start);
      long next = start;
      while (reader.position(partition) < end)
        for (ConsumerRecord<String, String> record : reader.poll(Duration.ofMillis(100))) {
          line.append(record.offset() == next ? ", " : ", @" + record.offset() + " ").append(Names.ofStored(record));
          next = record.offset() + 1;
        }
    }
    return line.toString();
  }

  /** A broker may learn of a new topic only after a short schedule has ended. */
  long offset(TopicPartition partition, OffsetSpec spec, IsolationLevel isolation) throws Exception {
    for (int tries = 1; ; tries++)
      try {
        var offsets = admin.listOffsets(Map.of(partition, spec), new ListOffsetsOptions(isolation));
        return offsets.partitionResult(partition).get().offset();
      } catch (ExecutionException error) {
        if (tries == 20 || !(error.getCause() instanceof UnknownTopicOrPartitionException)) throw error;
        Thread.sleep(200);
      }
  }
}
