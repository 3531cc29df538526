import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A producer. After a transactional call has timed out, the client goes on sending it. The fault therefore lasts until
 * the application makes a call that needs the answer, so that the schedule alone says when the request arrives.
 */
final class ProducerActor {
  /** How long a request or the end of a connection may take to get through the gateway. */
  private static final long TRANSIT_MILLISECONDS = 1_000;

  /** Null without transactions. */
  final String transactionalId;
  private final String schedule;
  private final String clientId;
  private final Gateway gateway;
  private final KafkaProducer<String, String> producer;
  /** With acks=0, a send returns before the gateway has seen its request. */
  private final boolean isOneWay;
  /** The operation that has timed out, or null. */
  private String unanswered;

  ProducerActor(String schedule, String clientId, JsonNode settings, Gateway gateway) {
    this.schedule = schedule;
    this.clientId = clientId;
    this.gateway = gateway;
    isOneWay = settings.path("acks").asText().equals("0");
    JsonNode id = settings.path("transactional.id");
    transactionalId = id.isMissingNode() ? null : Names.shared(schedule, id.asText());
    Map<String, Object> config = new HashMap<>(Map.of("bootstrap.servers", gateway.bootstrap(), "client.id", clientId));
    // The client tries again after 0.1, 0.2, 0.4, 0.8, 1.6 and 3 s. The time for a record ends within the last pause,
    // where it is given up with a TimeoutException. During an attempt the client would hand on the broker's error.
    config.putAll(Map.of("retry.backoff.max.ms", 3_000, "delivery.timeout.ms", 4_300));
    config.putAll(Map.of("max.block.ms", transactionalId == null ? 3_000 : 6_000, "request.timeout.ms", 2_000));
    config.putAll(Settings.of(settings));
    if (transactionalId != null) config.put("transactional.id", transactionalId);
    producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
  }

  interface Call {
    String answer() throws Exception;
  }

  /** What the call answers, or the name of what the client throws. {@code fault} may be null. */
  String ask(String operation, Gateway.Fault fault, Call call) throws Exception {
    if (operation.equals(unanswered) || "send-offsets".equals(unanswered)) heal();
    if (fault != null) gateway.harm(clientId, fault);
    try {
      return call.answer();
    } catch (ExecutionException refused) {
      // The client's sender thread fails the record first and the transaction next. The next call must see both.
      if (transactionalId != null) Thread.sleep(200);
      return refused.getCause().getClass().getSimpleName();
    } catch (RuntimeException refused) {
      if (refused instanceof TimeoutException && !operation.equals("produce")) unanswered = operation;
      return refused.getClass().getSimpleName();
    } finally {
      if (isOneWay) Thread.sleep(TRANSIT_MILLISECONDS);
      if (unanswered == null) heal();
      if (isOneWay) Thread.sleep(TRANSIT_MILLISECONDS);
    }
  }

  private void heal() throws IOException {
    unanswered = null;
    gateway.heal(clientId);
  }

  String produce(JsonNode fields) throws Exception {
    String value = fields.path("value").isNull() ? null : fields.path("value").toString();
    ProducerRecord<String, String> record = new ProducerRecord<>(
        Names.shared(schedule, fields.path("topic").asText()),
        fields.has("partition") ? fields.path("partition").asInt() : null,
        fields.has("timestamp") ? Instant.parse(fields.path("timestamp").asText()).toEpochMilli() : null,
        fields.has("key") ? fields.path("key").asText() : null,
        value);
    for (JsonNode header : fields.path("headers")) {
      var named = header.properties().iterator().next();
      byte[] bytes = named.getValue().isNull() ? null : named.getValue().asText().getBytes(StandardCharsets.UTF_8);
      record.headers().add(named.getKey(), bytes);
    }
    RecordMetadata place = producer.send(record).get();
    return Names.ofRecord(place.topic(), place.partition(), place.offset(), value);
  }

  String transact(String operation) {
    switch (operation) {
      case "init-transactions" -> producer.initTransactions();
      case "begin-transaction" -> producer.beginTransaction();
      case "commit-transaction" -> producer.commitTransaction();
      case "abort-transaction" -> producer.abortTransaction();
      default -> throw new AssertionError(operation);
    }
    return "ok";
  }

  String sendOffsets(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata group) {
    producer.sendOffsetsToTransaction(offsets, group);
    return "ok";
  }

  void close() {
    producer.close(Duration.ofSeconds(5));
  }
}
