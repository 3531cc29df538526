import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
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
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.protocol.ApiKeys;

/** The topics and groups of one schedule, as an administrator makes and sees them. */
final class Cluster implements AutoCloseable {
  /** The name with which the second broker asks the first one for records. */
  private static final String FOLLOWER = "broker-2-fetcher-0";
  /** The follower stands still for all topics at once, so that the schedules which need it take turns. */
  private static final ReentrantLock FOLLOWER_IN_USE = new ReentrantLock();
  private static final List<TransactionState> ENDING =
      List.of(TransactionState.PREPARE_COMMIT, TransactionState.PREPARE_ABORT, TransactionState.PREPARE_EPOCH_FENCE);

  private final String schedule;
  private final Gateway gateway;
  /** Null with real brokers. */
  private final SimulatedBroker simulated;
  /** Null unless a topic declares its replicas. */
  private final Replicas replicas;
  private final Admin admin;
  private final Logs logs;
  private final boolean hasTransactions;
  private final List<String> replicated = new ArrayList<>();
  /** The number of partitions of each topic, by the names of the schedule. */
  private final Map<String, Integer> topics = new TreeMap<>();
  /** The topics of each group, by the names of the schedule. */
  private final Map<String, List<String>> groups = new TreeMap<>();

  Cluster(String schedule, JsonNode scenario, Gateway gateway, SimulatedBroker simulated, Replicas replicas)
      throws Exception {
    this.schedule = schedule;
    this.admin = Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, gateway.bootstrap()));
    this.logs = new Logs(admin, gateway.bootstrap());
    this.gateway = gateway;
    this.simulated = simulated;
    this.replicas = replicas;
    this.hasTransactions = scenario.findValue("transactional.id") != null;
    // Only these schedules need a follower, which takes time from all others.
    boolean hasFollowers = scenario.findValue("pause-replication") != null;
    List<NewTopic> created = new ArrayList<>();
    scenario.path("topics").properties().forEach(topic -> {
      int partitions = topic.getValue().path("partitions").asInt();
      topics.put(topic.getKey(), partitions);
      int declared = topic.getValue().path("replicas").asInt();
      if (declared > 0) replicated.add(topic.getKey());
      var nodes = declared > 0 ? replicas.placement(partitions, declared) : replicas(partitions, hasFollowers);
      created.add(new NewTopic(shared(topic.getKey()), nodes).configs(topicSettings(topic.getValue().path("config"))));
    });
    admin.createTopics(created).all().get();
    for (var group : scenario.path("groups").properties()) {
      List<String> read = new ArrayList<>();
      group.getValue().path("topics").forEach(each -> read.add(each.asText()));
      if (read.isEmpty()) read.add(group.getValue().path("topic").asText());
      groups.put(group.getKey(), read);
      String topic = read.get(0);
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

  List<TopicPartition> partitionsOf(String topic) {
    return IntStream.range(0, topics.get(topic)).mapToObj(number -> partition(topic, number)).toList();
  }

  List<String> topicsOf(String group) {
    return groups.get(group);
  }

  /** A real coordinator writes the markers after it has answered. The id is null for a producer without one. */
  void awaitMarkers(String transactionalId) throws Exception {
    if (transactionalId == null || simulated != null) return;
    for (int tries = 0; tries < 50; tries++) {
      var listed = admin.listTransactions(new ListTransactionsOptions().filterStates(ENDING)).all().get();
      if (listed.stream().noneMatch(each -> each.transactionalId().equals(transactionalId))) return;
      Thread.sleep(100);
    }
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
    if (replicas != null) {
      replicas.change(change, what.path(change).asInt());
      return;
    }
    if (simulated != null) {
      simulated.change(change, shared(what.path(change).asText()));
      return;
    }
    switch (change) {
      case "pause-replication" -> {
        gateway.harm(FOLLOWER, new Gateway.Fault(ApiKeys.FETCH, Gateway.Fault.Kind.LOST_REQUEST, null, false));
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
    for (TopicPartition partition : partitionsOf(topic))
      order.put(partition, Optional.of(new NewPartitionReassignment(List.of(2, 1))));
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
    for (String topic : topics.keySet())
      for (TopicPartition partition : partitionsOf(topic)) {
        lines.add(logs.describe(partition, IsolationLevel.READ_UNCOMMITTED));
        if (hasTransactions) lines.add(logs.describe(partition, IsolationLevel.READ_COMMITTED));
      }
    for (var group : groups.entrySet()) {
      var committed = admin.listConsumerGroupOffsets(shared(group.getKey())).partitionsToOffsetAndMetadata().get();
      for (String topic : group.getValue())
        for (TopicPartition partition : partitionsOf(topic)) {
          OffsetAndMetadata offset = committed.get(partition);
          if (offset == null) continue;
          long lag = logs.offset(partition, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED) - offset.offset();
          lines.add(group.getKey() + " " + Names.own(partition.toString()) + ": committed " + offset.offset() + ", lag "
              + lag);
        }
      var members = members(group.getKey()).stream()
          .map(member -> actors.getOrDefault(member.consumerId(), Names.own(member.clientId())) + " ["
              + Names.ofAssignment(member.assignment().topicPartitions(), group.getValue().size()) + "]")
          .sorted()
          .toList();
      if (members.isEmpty()) continue;
      int generation = generationOf.applyAsInt(group.getKey());
      lines.add(group.getKey() + ": generation " + generation + ", " + String.join(", ", members));
    }
    return lines;
  }

  /** The leaders and in-sync sets of the topics that declare their replicas. */
  List<String> describeReplicas() throws Exception {
    List<String> lines = new ArrayList<>();
    for (String topic : replicated) lines.addAll(replicas.describe(admin, shared(topic)));
    return lines;
  }

  private Collection<MemberDescription> members(String group) throws Exception {
    try {
      return admin.describeConsumerGroups(List.of(shared(group))).describedGroups().get(shared(group)).get().members();
    } catch (ExecutionException error) {
      if (error.getCause() instanceof GroupIdNotFoundException) return List.of();
      throw error;
    }
  }

  String shared(String name) {
    return Names.shared(schedule, name);
  }

  private TopicPartition partition(String topic, int number) {
    return new TopicPartition(shared(topic), number);
  }

  @Override
  public void close() throws IOException {
    admin.close();
    if (replicas != null) replicas.restore();
    if (!FOLLOWER_IN_USE.isHeldByCurrentThread()) return;
    gateway.heal(FOLLOWER);
    FOLLOWER_IN_USE.unlock();
  }
}
