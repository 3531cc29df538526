import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The brokers of the topics that declare their replicas. Broker 1 of a schedule is node 2, and so on: node 1 has the
 * controller and the coordinators, and never fails.
 */
record Replicas(Brokers brokers, Gateway gateway) {
  static final int MOST = 3;
  /** The time for an election, and for a follower to catch up and rejoin the in-sync set. */
  private static final long SETTLING_MILLISECONDS = 5_000;

  /** The first broker leads partition 0, the second partition 1, and so on. */
  static Map<Integer, List<Integer>> placement(int partitions, int replicas) {
    Map<Integer, List<Integer>> nodes = new HashMap<>();
    for (int number = 0; number < partitions; number++) {
      int first = number;
      nodes.put(number, IntStream.range(0, replicas).mapToObj(place -> (first + place) % replicas + 2).toList());
    }
    return nodes;
  }

  void change(String change, int broker) throws Exception {
    switch (change) {
      case "stall" ->
          gateway.harm(fetcherOf(broker), new Gateway.Fault(ApiKeys.FETCH, Gateway.Fault.Kind.LOST_REQUEST, null));
      case "catch-up" -> gateway.heal(fetcherOf(broker));
      case "stop" -> brokers.stop(broker + 1);
      case "start" -> {
        gateway.heal(fetcherOf(broker));
        brokers.start(broker + 1);
      }
      default -> throw new IllegalArgumentException("A broker cannot do this: " + change);
    }
    Thread.sleep(change.equals("stall") ? 3 * Brokers.REPLICA_WAIT_MILLISECONDS : SETTLING_MILLISECONDS);
  }

  /** Leaves all brokers running for the next schedule. */
  void restore() throws IOException {
    for (int broker = 1; broker <= MOST; broker++) {
      gateway.heal(fetcherOf(broker));
      brokers.start(broker + 1);
    }
  }

  private static String fetcherOf(int broker) {
    return "broker-" + (broker + 1) + "-fetcher-0";
  }

  /** A line for each partition: its leader and its in-sync set. */
  static List<String> describe(Admin admin, String topic) throws Exception {
    List<String> lines = new ArrayList<>();
    for (TopicPartitionInfo each : admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions()) {
      String inSync = Names.ofPartitions(each.isr().stream().map(node -> node.id() - 1).toList());
      Node leader = each.leader();
      lines.add(Names.own(topic) + "-" + each.partition() + ": "
          + (leader == null || leader.id() < 0 ? "no leader" : "leader " + (leader.id() - 1) + ", in sync " + inSync));
    }
    return lines;
  }
}
