import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;

/** How a recording names records and partitions. {@code simulated.ts} writes the same. */
final class Names {
  private Names() {}

  /** All schedules share a broker, so each puts its own name before those of its topics, groups and clients. */
  static String shared(String schedule, String name) {
    return schedule + "." + name;
  }

  static String own(String shared) {
    return shared.substring(shared.indexOf('.') + 1);
  }

  /** Such as {@code orders-0@3 e1}: the place of the record and the id of its event. */
  static String ofRecord(String topic, int partition, long offset, String value) {
    return own(topic) + "-" + partition + "@" + offset + " " + ofEvent(value);
  }

  /** A record with all that its producer gave it: the event, the key, and the headers in their order. */
  static String ofStored(ConsumerRecord<String, String> record) {
    StringBuilder text = new StringBuilder(ofEvent(record.value()));
    if (record.key() != null) text.append(" key=").append(record.key());
    for (Header header : record.headers()) {
      byte[] value = header.value();
      text.append(' ').append(header.key()).append(':');
      text.append(value == null ? "null" : new String(value, StandardCharsets.UTF_8));
    }
    return text.toString();
  }

  static String ofEvent(String value) {
    if (value == null) return "-";
    try {
      JsonNode id = new ObjectMapper().readTree(value).path("event_id");
      return id.isTextual() ? id.asText() : "-";
    } catch (JsonProcessingException error) {
      return "-";
    }
  }

  /** Such as {@code 0,1}, or {@code orders-0,retry-0} for a consumer of several topics. */
  static String ofAssignment(Collection<TopicPartition> partitions, int topics) {
    if (topics == 1) return ofPartitions(partitions.stream().map(TopicPartition::partition).toList());
    return partitions.stream().map(partition -> own(partition.toString())).sorted().collect(Collectors.joining(","));
  }

  static String ofPartitions(Collection<Integer> partitions) {
    return partitions.stream().sorted().map(String::valueOf).collect(Collectors.joining(","));
  }
}
