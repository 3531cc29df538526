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
 * The brokers of the topics that declare their replicas: real ones, or else those of the simulated broker. In Kafka,
 * broker 1 of a schedule is node 2, and so on: node 1 has the controller and the coordinators, and never fails.
 */
record Replicas(Brokers brokers, SimulatedBroker simulated, Gateway gateway) {
  static final int MOST = 3;
  /** The time for an election, and for a follower to catch up and rejoin the in-sync set. */
  private static final long SETTLING_MILLISECONDS = 5_000;

  /** The first broker leads partition 0, the second partition 1, and so on. */
  Map<Integer, List<Integer>> placement(int partitions, int replicas) {
    Map<Integer, List<Integer>> nodes = new HashMap<>();
    for (int number = 0; number < partitions; number++) {
      int first = number;
      nodes.put(number,
          IntStream.range(0, replicas).mapToObj(place -> nodeOf((first + place) % replicas + 1)).toList());
    }
    return nodes;
  }

  void change(String change, int broker) throws Exception {
    if (simulated != null) simulated.change(change, String.valueOf(broker));
    else changeReal(change, broker);
    Thread.sleep(change.equals("stall") ? 3 * Brokers.REPLICA_WAIT_MILLISECONDS : SETTLING_MILLISECONDS);
  }

  private void changeReal(String change, int broker) throws IOException {
    switch (change) {
      case "stall" ->
          gateway.harm(fetcherOf(broker), new Gateway.Fault(ApiKeys.FETCH, Gateway.Fault.Kind.LOST_REQUEST, null, false));
      case "catch-up" -> gateway.heal(fetcherOf(broker));
      case "stop" -> brokers.stop(nodeOf(broker));
      case "start" -> {
        gateway.heal(fetcherOf(broker));
        brokers.start(nodeOf(broker));
      }
      default -> throw new IllegalArgumentException("A broker cannot do this: " + change);
    }
  }

  /** Leaves all real brokers running for the next schedule. */
  void restore() throws IOException {
    for (int broker = 1; broker <= MOST && simulated == null; broker++) changeReal("start", broker);
  }

  private int nodeOf(int broker) {
    return simulated == null ? broker + 1 : broker;
  }

  private int brokerOf(Node node) {
    return node.id() - nodeOf(0);
  }

  private String fetcherOf(int broker) {
    return "broker-" + nodeOf(broker) + "-fetcher-0";
  }

  /** A line for each partition: its leader and its in-sync set. */
  List<String> describe(Admin admin, String topic) throws Exception {
    List<String> lines = new ArrayList<>();
    for (TopicPartitionInfo each : admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions()) {
      String inSync = Names.ofPartitions(each.isr().stream().map(this::brokerOf).toList());
      Node leader = each.leader();
      lines.add(Names.own(topic) + "-" + each.partition() + ": "
          + (leader == null || leader.id() < 0 ? "no leader" : "leader " + brokerOf(leader) + ", in sync " + inSync));
    }
    return lines;
  }
}
