import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupSubscription;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.consumer.RoundRobinAssignor;
import org.apache.kafka.clients.consumer.StickyAssignor;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;

/**
 * What Java's assignors make of random groups whose members read the same topics. A line has the assignor, the
 * partition counts, and for each member: id, instance id, generation, generation of its claim, claim, and assignment.
 */
final class Assignments {
  static final String NAME = "assignments";
  private static final int GROUPS = Integer.getInteger("groups", 300);
  private static final List<String> ASSIGNORS =
      List.of("range", "roundrobin", "sticky", "sticky", "cooperative-sticky", "cooperative-sticky");

  private final Random random = new Random(1);

  List<String> compute() {
    List<String> lines = new ArrayList<>();
    for (int number = 0; number < GROUPS; number++) lines.add(group(ASSIGNORS.get(number % ASSIGNORS.size())));
    return lines;
  }

  private String group(String assignor) {
    Map<String, Integer> counts = new LinkedHashMap<>();
    for (String topic : List.of("t", "a", "u").subList(0, 1 + random.nextInt(3)))
      counts.put(topic, 1 + random.nextInt(7));
    List<TopicPartition> partitions = new ArrayList<>();
    counts.forEach((topic, count) -> {
      for (int number = 0; number < count; number++) partitions.add(new TopicPartition(topic, number));
    });
    // A map of more than 12 members has more buckets, and so another order.
    int size = random.nextInt(20) == 0 ? 13 + random.nextInt(3) : 1 + random.nextInt(5);
    int owners = 1 + random.nextInt(size);
    List<Integer> ownerOf = partitions.stream().map(partition -> random.nextInt(owners + 1)).toList();
    Map<String, Subscription> subscriptions = new HashMap<>();
    Map<String, String> members = new LinkedHashMap<>();
    for (int member = 0; member < size; member++) {
      String id = "c" + random.nextInt(100) + "-" + member;
      String instance = random.nextInt(4) == 0 ? "i" + random.nextInt(10) + member : null;
      boolean isZombie = random.nextInt(5) == 0;
      int claimed = isZombie ? 1 + random.nextInt(2) : 2;
      // Only the eager assignor remembers its partitions after it has dropped out of the group.
      int generation = assignor.equals("sticky") && isZombie && random.nextBoolean() ? -1 : claimed;
      List<TopicPartition> claim = new ArrayList<>();
      for (int index = 0; index < partitions.size() && assignor.endsWith("sticky"); index++)
        if (isZombie ? random.nextInt(3) == 0 : ownerOf.get(index) == member) claim.add(partitions.get(index));
      subscriptions.put(id, subscription(assignor, counts.keySet(), claim, claimed, generation, instance));
      members.put(id,
          String.join(" ", id, instance == null ? "-" : instance, "" + generation, "" + claimed, text(claim)));
    }
    var assignments = create(assignor).assign(cluster(partitions), new GroupSubscription(subscriptions));
    String topics = counts.entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
    StringBuilder line = new StringBuilder(assignor + "; " + topics);
    members.forEach((id, member) ->
        line.append("; " + member + " " + text(assignments.groupAssignment().get(id).partitions())));
    return line.toString();
  }

  @SuppressWarnings("removal")
  private static Subscription subscription(
      String name, Set<String> topics, List<TopicPartition> claim, int claimed, int generation, String instance) {
    ConsumerPartitionAssignor assignor = create(name);
    assignor.onAssignment(new Assignment(claim), new ConsumerGroupMetadata("g", claimed, "m", Optional.empty()));
    List<TopicPartition> owned = name.equals("cooperative-sticky") ? claim : List.of();
    Subscription subscription = new Subscription(
        List.copyOf(topics), assignor.subscriptionUserData(topics), owned, generation, Optional.empty());
    subscription.setGroupInstanceId(Optional.ofNullable(instance));
    return subscription;
  }

  private static ConsumerPartitionAssignor create(String name) {
    return switch (name) {
      case "range" -> new RangeAssignor();
      case "roundrobin" -> new RoundRobinAssignor();
      case "sticky" -> new StickyAssignor();
      default -> new CooperativeStickyAssignor();
    };
  }

  private static org.apache.kafka.common.Cluster cluster(List<TopicPartition> partitions) {
    Node[] nodes = {new Node(1, "localhost", 1)};
    List<PartitionInfo> infos = partitions.stream()
        .map(each -> new PartitionInfo(each.topic(), each.partition(), nodes[0], nodes, nodes))
        .toList();
    return new org.apache.kafka.common.Cluster("c", List.of(nodes), infos, Set.of(), Set.of());
  }

  private static String text(List<TopicPartition> partitions) {
    String names = partitions.stream().map(Object::toString).sorted().collect(Collectors.joining(","));
    return names.isEmpty() ? "-" : names;
  }
}
