import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.ToIntFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.serialization.StringDeserializer;

/** The topics and groups of one schedule, as an administrator makes and sees them. */
final class Cluster implements AutoCloseable {
  /** The name with which the second broker asks the first one for records. */
  private static final String FOLLOWER = "broker-2-fetcher-0";
  /** The follower stands still for all topics at once, so that the schedules which need it take turns. */
  private static final ReentrantLock FOLLOWER_IN_USE = new ReentrantLock();

  private final String schedule;
  private final String bootstrap;
  private final Gateway gateway;
  /** Null with real brokers. */
  private final SimulatedBroker simulated;
  private final Admin admin;
  /** The number of partitions of each topic, by the names of the schedule. */
  private final Map<String, Integer> topics = new TreeMap<>();
  /** The topic of each group, by the names of the schedule. */
  private final Map<String, String> groups = new TreeMap<>();

  Cluster(String schedule, JsonNode scenario, Gateway gateway, SimulatedBroker simulated) throws Exception {
    this.schedule = schedule;
    this.bootstrap = gateway.bootstrap();
    this.admin = Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrap));
    this.gateway = gateway;
    this.simulated = simulated;
    // Only these schedules need a follower, which takes time from all others.
    boolean hasFollowers = !scenario.path("steps").findValues("broker").isEmpty();
    List<NewTopic> created = new ArrayList<>();
    scenario.path("topics").properties().forEach(topic -> {
      int partitions = topic.getValue().path("partitions").asInt();
      topics.put(topic.getKey(), partitions);
      created.add(new NewTopic(shared(topic.getKey()), replicas(partitions, hasFollowers))
          .configs(topicSettings(topic.getValue().path("config"))));
    });
    admin.createTopics(created).all().get();
    for (var group : scenario.path("groups").properties()) {
      String topic = group.getValue().path("topic").asText();
      groups.put(group.getKey(), topic);
      Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
      group.getValue().path("committed").properties().forEach(offset -> committed.put(
          partition(topic, Integer.parseInt(offset.getKey())), new OffsetAndMetadata(offset.getValue().asLong())));
      if (!committed.isEmpty()) admin.alterConsumerGroupOffsets(shared(group.getKey()), committed).all().get();
    }
    if (hasFollowers) FOLLOWER_IN_USE.lock();
  }

  /** The first of the brokers leads. */
  private static Map<Integer, List<Integer>> replicas(int partitions, boolean hasFollowers) {
    Map<Integer, List<Integer>> brokers = new HashMap<>();
    for (int number = 0; number < partitions; number++) brokers.put(number, hasFollowers ? List.of(1, 2) : List.of(1));
    return brokers;
  }

  /** Segments of a few records have a setting of their own, which is there for Kafka's tests. */
  private static Map<String, String> topicSettings(JsonNode config) {
    Map<String, String> settings = Settings.of(config);
    String segmentBytes = settings.remove("segment.bytes");
    if (segmentBytes != null) settings.put("internal.segment.bytes", segmentBytes);
    return settings;
  }

  int partitions(String topic) {
    return topics.get(topic);
  }

  String topicOf(String group) {
    return groups.get(group);
  }

  void addPartitions(String topic, int total) throws Exception {
    admin.createPartitions(Map.of(shared(topic), NewPartitions.increaseTo(total))).all().get();
    topics.put(topic, total);
  }

  void deleteRecords(JsonNode what) throws Exception {
    TopicPartition partition = partition(what.path("topic").asText(), what.path("partition").asInt());
    long before = what.path("before").isNumber() ? what.path("before").asLong() : -1;
    admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(before))).all().get();
  }

  void change(JsonNode what) throws Exception {
    String change = what.fieldNames().next();
    if (simulated != null) {
      simulated.change(change, shared(what.path(change).asText()));
      return;
    }
    switch (change) {
      case "pause-replication" -> {
        gateway.harm(FOLLOWER, new Gateway.Fault(ApiKeys.FETCH, Gateway.Fault.Kind.LOST_REQUEST, null));
        // The leader may still answer the fetch that it has.
        Thread.sleep(4 * Brokers.REPLICA_WAIT_MILLISECONDS);
      }
      case "resume-replication" -> gateway.heal(FOLLOWER);
      case "fail-over" -> failOver(what.path("fail-over").asText());
      default -> throw new IllegalArgumentException("The brokers cannot do this: " + what);
    }
  }

  /** The follower leads from now on, with the records that it has. */
  private void failOver(String topic) throws Exception {
    Map<TopicPartition, Optional<NewPartitionReassignment>> order = new HashMap<>();
    for (int number = 0; number < partitions(topic); number++)
      order.put(partition(topic, number), Optional.of(new NewPartitionReassignment(List.of(2, 1))));
    admin.alterPartitionReassignments(order).all().get();
    admin.electLeaders(ElectionType.PREFERRED, order.keySet()).all().get();
    gateway.heal(FOLLOWER);
  }

  /** A client learns its member id late, and a static member has an old client id: one of the two fits. */
  boolean hasMember(String group, String clientId, String memberId) throws Exception {
    return members(group).stream()
        .anyMatch(member -> member.clientId().equals(clientId) || member.consumerId().equals(memberId));
  }

  /** What stands in the logs and in the groups; {@code actors} has the names of the members by their ids. */
  List<String> describe(Map<String, String> actors, ToIntFunction<String> generationOf) throws Exception {
    List<String> lines = new ArrayList<>();
    for (var topic : topics.entrySet())
      for (int number = 0; number < topic.getValue(); number++)
        lines.add(describe(topic.getKey(), number));
    for (var group : groups.entrySet()) {
      var committed = admin.listConsumerGroupOffsets(shared(group.getKey())).partitionsToOffsetAndMetadata().get();
      for (int number = 0; number < topics.get(group.getValue()); number++) {
        TopicPartition partition = partition(group.getValue(), number);
        OffsetAndMetadata offset = committed.get(partition);
        if (offset == null) continue;
        long lag = offset(partition, OffsetSpec.latest()) - offset.offset();
        lines.add(group.getKey() + " " + group.getValue() + "-" + number + ": committed " + offset.offset() + ", lag "
            + lag);
      }
      var members = members(group.getKey()).stream().map(member -> describe(member, actors)).sorted().toList();
      if (members.isEmpty()) continue;
      int generation = generationOf.applyAsInt(group.getKey());
      lines.add(group.getKey() + ": generation " + generation + ", " + String.join(", ", members));
    }
    return lines;
  }

  private String describe(String topic, int number) throws Exception {
    TopicPartition partition = partition(topic, number);
    long start = offset(partition, OffsetSpec.earliest());
    long end = offset(partition, OffsetSpec.latest());
    StringBuilder line = new StringBuilder(topic + "-" + number + ": from " + start + " to " + end);
    for (ConsumerRecord<String, String> record : read(partition, start, end))
      line.append(", ").append(Names.ofStored(record));
    return line.toString();
  }

  private static String describe(MemberDescription member, Map<String, String> actors) {
    return actors.getOrDefault(member.consumerId(), Names.own(member.clientId())) + " ["
        + Names.ofPartitions(member.assignment().topicPartitions().stream().map(TopicPartition::partition).toList())
        + "]";
  }

  private List<ConsumerRecord<String, String>> read(TopicPartition partition, long start, long end) {
    List<ConsumerRecord<String, String>> records = new ArrayList<>();
    Map<String, Object> config = Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrap);
    try (var reader = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      reader.assign(List.of(partition));
      reader.seek(partition, start);
      while (reader.position(partition) < end) reader.poll(Duration.ofMillis(100)).forEach(records::add);
    }
    return records;
  }

  private long offset(TopicPartition partition, OffsetSpec spec) throws Exception {
    return admin.listOffsets(Map.of(partition, spec)).partitionResult(partition).get().offset();
  }

  private Collection<MemberDescription> members(String group) throws Exception {
    try {
      return admin.describeConsumerGroups(List.of(shared(group))).describedGroups().get(shared(group)).get().members();
    } catch (ExecutionException error) {
      if (error.getCause() instanceof GroupIdNotFoundException) return List.of();
      throw error;
    }
  }

  private String shared(String name) {
    return Names.shared(schedule, name);
  }

  private TopicPartition partition(String topic, int number) {
    return new TopicPartition(shared(topic), number);
  }

  @Override
  public void close() throws IOException {
    admin.close();
    if (!FOLLOWER_IN_USE.isHeldByCurrentThread()) return;
    gateway.heal(FOLLOWER);
    FOLLOWER_IN_USE.unlock();
  }
}
