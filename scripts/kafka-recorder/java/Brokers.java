import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Time;

/**
 * Brokers that run in this process and keep their data in {@code folder}. The first has the controller and the
 * coordinators.
 */
final class Brokers implements AutoCloseable {
  /** Settings with which a schedule takes seconds. A schedule that depends on one names it. */
  static final Map<String, String> SETTINGS = Map.ofEntries(
      Map.entry("auto.create.topics.enable", "false"),
      Map.entry("group.min.session.timeout.ms", "1000"),
      Map.entry("group.consumer.min.heartbeat.interval.ms", "1000"),
      Map.entry("group.consumer.heartbeat.interval.ms", "1000"),
      Map.entry("group.consumer.min.session.timeout.ms", "8000"),
      Map.entry("group.consumer.session.timeout.ms", "8000"),
      Map.entry("log.cleaner.backoff.ms", "500"),
      Map.entry("transaction.abort.timed.out.transaction.cleanup.interval.ms", "1000"),
      Map.entry("log.retention.check.interval.ms", "1000"),
      Map.entry("offsets.retention.minutes", "1"),
      Map.entry("offsets.retention.check.interval.ms", "1000"));

  /** For the schedules whose topics declare their replicas. */
  static final Map<String, String> REPLICA_SETTINGS = Map.of("replica.lag.time.max.ms", "16000");

  /** For single requests and the calls of Admin, which go to a cluster of one broker. */
  static final Map<String, String> LONE_SETTINGS = Map.of(
      "group.initial.rebalance.delay.ms", "0",
      "group.consumer.assignment.interval.ms", "0",
      "group.consumer.migration.policy", "disabled",
      "log.cleaner.backoff.ms", "200",
      "transaction.abort.timed.out.transaction.cleanup.interval.ms", "500");

  /** How long the leader keeps a follower's fetch for which it has nothing. */
  static final long REPLICA_WAIT_MILLISECONDS = 500;

  private final String clusterId = Uuid.randomUuid().toString();
  private final int controllerPort = freePort();
  private final Map<Integer, Properties> nodes = new HashMap<>();
  private final TreeMap<Integer, KafkaRaftServer> running = new TreeMap<>();

  Brokers(Path folder, Gateway gateway, int count, Map<String, String> settings) throws Exception {
    for (int node = 1; node <= count; node++) {
      format(folder.resolve("broker-" + node), node, gateway, settings);
      start(node);
      if (node == 1) createInternalTopics(gateway);
    }
  }

  /** Kafka makes the topics of its coordinators when they are first needed, and no schedule should wait for that. */
  private static void createInternalTopics(Gateway gateway) throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", gateway.bootstrap()))) {
      admin.listConsumerGroupOffsets("none").partitionsToOffsetAndMetadata().get();
      admin.fenceProducers(List.of("none")).all().get();
    }
  }

  private void format(Path folder, int node, Gateway gateway, Map<String, String> settings) throws IOException {
    int port = freePort();
    String controller = ",CONTROLLER://127.0.0.1:" + controllerPort;
    Properties properties = new Properties();
    properties.putAll(settings);
    properties.putAll(Map.of(
        "process.roles", node == 1 ? "broker,controller" : "broker",
        "node.id", String.valueOf(node),
        "controller.quorum.voters", "1@127.0.0.1:" + controllerPort,
        "listeners", "PLAINTEXT://127.0.0.1:" + port + (node == 1 ? controller : ""),
        "advertised.listeners", "PLAINTEXT://127.0.0.1:" + gateway.open(port),
        "controller.listener.names", "CONTROLLER",
        "log.dirs", folder.resolve("data").toString()));
    properties.putAll(Map.of(
        "offsets.topic.replication.factor", "1",
        "offsets.topic.num.partitions", "1",
        "transaction.state.log.replication.factor", "1",
        "transaction.state.log.min.isr", "1",
        "transaction.state.log.num.partitions", "1",
        "log.cleaner.dedupe.buffer.size", "4194304",
        "auto.leader.rebalance.enable", "false",
        "log.initial.task.delay.ms", "1000",
        "replica.fetch.wait.max.ms", String.valueOf(REPLICA_WAIT_MILLISECONDS),
        // Every fetch then names all its partitions, so that an injected error can name them too.
        "max.incremental.fetch.session.cache.slots", "0"));
    Path file = Files.createDirectories(folder).resolve("server.properties");
    try (OutputStream out = Files.newOutputStream(file)) {
      properties.store(out, null);
    }
    String[] format = {"format", "-t", clusterId, "-c", file.toString()};
    if (StorageTool.execute(format, new PrintStream(OutputStream.nullOutputStream())) != 0)
      throw new IOException("The folder of a broker cannot be formatted.");
    nodes.put(node, properties);
  }

  /** Does nothing if the node runs. */
  void start(int node) {
    if (running.containsKey(node)) return;
    running.put(node, new KafkaRaftServer(KafkaConfig.fromProps(nodes.get(node)), Time.SYSTEM));
    running.get(node).startup();
  }

  /** A controlled shutdown. */
  void stop(int node) {
    KafkaRaftServer server = running.remove(node);
    server.shutdown();
    server.awaitShutdown();
  }

  static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  @Override
  public void close() {
    while (!running.isEmpty()) stop(running.lastKey());
  }
}
