import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** What tools and services ask a cluster of one broker through Admin, rightly and wrongly: a line for each answer. */
final class AdminCalls {
  static final String NAME = "admin";
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

  private final List<String> lines = new ArrayList<>();
  private final String bootstrap;
  private final Admin admin;

  private AdminCalls(String bootstrap, Admin admin) {
    this.bootstrap = bootstrap;
    this.admin = admin;
  }

  static List<String> answers(Gateway gateway) throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", gateway.bootstrap()))) {
      AdminCalls calls = new AdminCalls(gateway.bootstrap(), admin);
      calls.topics();
      calls.records();
      calls.groups();
      calls.deletion();
      return calls.lines;
    }
  }

  private void topics() throws Exception {
    call("describe the cluster", () -> {
      var cluster = admin.describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true));
      return List.of(cluster.nodes().get().size(), new TreeSet<>(cluster.authorizedOperations().get()));
    });
    create("create a topic", topic("orders", 2, Map.of("retention.ms", "86400000", "max.message.bytes", "2000")));
    create("create it again", topic("orders", 2, Map.of()));
    create("create a topic with a bad name", topic("two words", 1, Map.of()));
    create("create a topic without partitions", topic("none", 0, Map.of()));
    create("create a topic with an unknown setting", topic("none", 1, Map.of("retention", "1")));
    create("create a topic with a bad value", topic("none", 1, Map.of("retention.ms", "7d")));
    create("create a compacted topic", topic("compacted", 1, Map.of("cleanup.policy", "compact")));
    var onlyValidate = new CreateTopicsOptions().validateOnly(true);
    change("only validate a topic", admin.createTopics(List.of(topic("none", 1, Map.of())), onlyValidate).all());
    change("add a partition", admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(3))).all());
    change("take a partition away", admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(2))).all());
    change("grow an unknown topic", admin.createPartitions(Map.of("none", NewPartitions.increaseTo(2))).all());
    call("list the topics", () -> new TreeSet<>(admin.listTopics().names().get()));
    call("describe a topic", () -> describeTopic("orders"));
    call("describe an unknown topic", () -> describeTopic("none"));
    call("describe the settings of a topic", () -> settings(ConfigResource.Type.TOPIC, "orders").entrySet().stream()
        .filter(setting -> !setting.getValue().isDefault() || setting.getKey().equals("cleanup.policy"))
        .map(setting -> setting.getKey() + "=" + setting.getValue().value() + " " + setting.getValue().source())
        .toList());
    call("describe the settings of an unknown topic", () -> settings(ConfigResource.Type.TOPIC, "none"));
    call("describe a setting of the broker",
        () -> settings(ConfigResource.Type.BROKER, "1").get("num.partitions").value());
  }

  private void records() throws Exception {
    call("send a record", () -> send("orders", "k", "v", "none"));
    call("send too large a record", () -> send("orders", "k", "v".repeat(3000), "none"));
    call("send it compressed", () -> send("orders", "k", "v".repeat(3000), "gzip"));
    call("send to a compacted topic without a key", () -> send("compacted", null, "v", "none"));
    call("send to a compacted topic", () -> send("compacted", "k", null, "none"));
    call("send to a topic that does not exist yet", () -> send("first-use", "k", "v", "none"));
    call("describe that topic", () -> describeTopic("first-use"));
    call("delete records", () -> deleteRecords(ORDERS, 1));
    call("delete records past the end", () -> deleteRecords(ORDERS, 3));
    call("delete records of a compacted topic", () -> deleteRecords(new TopicPartition("compacted", 0), 1));
    for (var spec : List.of(OffsetSpec.earliest(), OffsetSpec.latest(), OffsetSpec.maxTimestamp()))
      call("look up " + spec.getClass().getSimpleName(), () -> {
        var found = admin.listOffsets(Map.of(ORDERS, spec)).partitionResult(ORDERS).get();
        return List.of(found.offset(), found.leaderEpoch());
      });
  }

  private void groups() throws Exception {
    call("describe an unknown group", () -> describeGroup("none"));
    call("read the offsets of an unknown group", () -> offsets("none"));
    change("set an offset", setOffset("simple"));
    call("describe a group that never had members", () -> describeGroup("simple"));
    Map<String, Object> config = Map.of("bootstrap.servers", bootstrap, "group.id", "readers", "client.id", "reader",
        "auto.offset.reset", "earliest", "enable.auto.commit", false);
    try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of("orders"));
      call("read the compressed record",
          () -> consumer.poll(Duration.ofSeconds(30)).iterator().next().value().length());
      consumer.commitSync(Map.of(ORDERS, new OffsetAndMetadata(2, Optional.of(0), "note")));
      call("describe a group with a member", () -> describeGroup("readers"));
      call("list the groups", () -> listGroups(Set.of()));
      call("list the stable groups", () -> listGroups(Set.of(GroupState.STABLE)));
      change("set an offset of a group with a member", setOffset("readers"));
      var everyone = new RemoveMembersFromConsumerGroupOptions();
      change("remove its members", admin.removeMembersFromConsumerGroup("readers", everyone).all());
    }
    call("describe an empty group", () -> describeGroup("readers"));
    call("read its offsets", () -> offsets("readers"));
  }

  private void deletion() throws Exception {
    Uuid id = idOf("orders");
    change("delete a topic", admin.deleteTopics(List.of("orders")).all());
    change("delete it again", admin.deleteTopics(List.of("orders")).all());
    change("delete it by its old id", admin.deleteTopics(TopicCollection.ofTopicIds(List.of(id))).all());
    call("read the offsets of a deleted topic", () -> offsets("readers"));
    create("create it anew", topic("orders", 1, Map.of()));
    call("it has its old id", () -> idOf("orders").equals(id));
    change("delete it by its new id", admin.deleteTopics(TopicCollection.ofTopicIds(List.of(idOf("orders")))).all());
    create("create a topic with three replicas", new NewTopic("replicated", 1, (short) 3));
  }

  private void call(String what, Callable<Object> call) throws Exception {
    try {
      lines.add(what + ": " + call.call());
    } catch (ExecutionException refused) {
      lines.add(what + ": " + refused.getCause().getClass().getSimpleName());
    }
  }

  /** A broker learns of a change a moment after the controller has answered. */
  private void change(String what, KafkaFuture<Void> change) throws Exception {
    call(what, () -> {
      change.get();
      Thread.sleep(500);
      return "ok";
    });
  }

  private void create(String what, NewTopic topic) throws Exception {
    change(what, admin.createTopics(List.of(topic)).all());
  }

  private static NewTopic topic(String name, int partitions, Map<String, String> settings) {
    return new NewTopic(name, partitions, (short) 1).configs(settings);
  }

  private Uuid idOf(String topic) throws Exception {
    return admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).topicId();
  }

  private Object describeTopic(String name) throws Exception {
    var options = new DescribeTopicsOptions().includeAuthorizedOperations(true);
    var topic = admin.describeTopics(List.of(name), options).allTopicNames().get().get(name);
    var partitions = topic.partitions().stream()
        .map(each -> each.partition() + " led by " + each.leader().id() + " with " + each.isr().size() + " in sync");
    return List.of(partitions.toList(), new TreeSet<>(topic.authorizedOperations()));
  }

  private Map<String, ConfigEntry> settings(ConfigResource.Type type, String name) throws Exception {
    ConfigResource resource = new ConfigResource(type, name);
    Map<String, ConfigEntry> settings = new TreeMap<>();
    for (ConfigEntry entry : admin.describeConfigs(List.of(resource)).all().get().get(resource).entries())
      settings.put(entry.name(), entry);
    return settings;
  }

  private long send(String topic, String key, String value, String compression) throws Exception {
    Map<String, Object> config = Map.of("bootstrap.servers", bootstrap, "compression.type", compression);
    try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      return producer.send(new ProducerRecord<>(topic, 0, key, value)).get().offset();
    }
  }

  private long deleteRecords(TopicPartition partition, long before) throws Exception {
    var result = admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(before)));
    return result.lowWatermarks().get(partition).get().lowWatermark();
  }

  private KafkaFuture<Void> setOffset(String group) {
    return admin.alterConsumerGroupOffsets(group, Map.of(ORDERS, new OffsetAndMetadata(1))).all();
  }

  private Object offsets(String group) throws Exception {
    return admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
  }

  private Object describeGroup(String name) throws Exception {
    var options = new DescribeConsumerGroupsOptions().includeAuthorizedOperations(true);
    var group = admin.describeConsumerGroups(List.of(name), options).all().get().get(name);
    var members = group.members().stream()
        .map(each -> each.clientId() + " at " + each.host() + " has " + each.assignment().topicPartitions().size());
    return List.of(group.type(), group.groupState(), group.isSimpleConsumerGroup(), group.partitionAssignor(),
        members.toList(), new TreeSet<>(group.authorizedOperations()));
  }

  private Object listGroups(Set<GroupState> states) throws Exception {
    var groups = admin.listGroups(new ListGroupsOptions().inGroupStates(states)).all().get();
    return groups.stream()
        .map(each -> List.of(each.groupId(), each.type(), each.protocol(), each.groupState()).toString())
        .sorted()
        .toList();
  }
}
