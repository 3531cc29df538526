import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;

/** The clients of one schedule. Each actor has a consumer, a producer, or both, once it needs them. */
final class Actors {
  /** What a fault of the schedule does to which request. */
  private static final Map<String, ApiKeys> REQUESTS = Map.of(
      "produce", ApiKeys.PRODUCE,
      "fetch", ApiKeys.FETCH,
      "commit-offset", ApiKeys.OFFSET_COMMIT,
      "join", ApiKeys.JOIN_GROUP,
      "leave", ApiKeys.LEAVE_GROUP,
      "init-transactions", ApiKeys.INIT_PRODUCER_ID,
      "send-offsets", ApiKeys.TXN_OFFSET_COMMIT,
      "commit-transaction", ApiKeys.END_TXN,
      "abort-transaction", ApiKeys.END_TXN);

  /** Words of the scenario language that the clients do not understand here. */
  private static final List<String> NOT_PLAYED = List.of("count", "offsets");

  /** A commit that has not reached the broker yet. */
  private record UnderWay(String actor, CompletableFuture<String> answer) {}

  /** How long a join waits until the coordinator knows of the member, which it may refuse. */
  private static final long JOIN_MILLISECONDS = 3_000;

  private final String schedule;
  private final JsonNode scenario;
  private final Gateway gateway;
  private final Cluster cluster;
  private final Map<String, ConsumerActor> consumers = new HashMap<>();
  private final Map<String, ProducerActor> producers = new HashMap<>();
  /** Also those that have crashed. */
  private final List<ProducerActor> allProducers = new ArrayList<>();
  /** By the label of the step before which it arrives. */
  private final Map<String, UnderWay> underWay = new HashMap<>();
  /** The consumers that have crashed or left, by their member ids. */
  private final Map<String, String> formerMembers = new HashMap<>();
  /** The last generation of each group that one of those knew. */
  private final Map<String, Integer> generations = new HashMap<>();
  private final Map<String, List<String>> assignments = new TreeMap<>();

  Actors(String schedule, JsonNode scenario, Gateway gateway, Cluster cluster) {
    this.schedule = schedule;
    this.scenario = scenario;
    this.gateway = gateway;
    this.cluster = cluster;
  }

  /** Lets an actor do something, and answers what came of it; null where the answer is still to come. */
  String ask(String actor, String operation, JsonNode what, JsonNode fault) throws Exception {
    for (String unknown : NOT_PLAYED)
      if (what.has(unknown)) throw new IllegalArgumentException("A schedule cannot say " + unknown);
    if (operation.matches("produce|send-offsets|.*-transactions?")) return askProducer(actor, operation, what, fault);
    String clientId = Names.shared(schedule, actor);
    boolean sparesRetries = operation.equals("commit-offset") && !fault.has("retries");
    if (!fault.isMissingNode()) gateway.harm(clientId, faultOf(REQUESTS.get(operation), fault, sparesRetries));
    try {
      return switch (operation) {
        case "join" -> join(actor);
        case "fetch" -> {
          if (!what.isMissingNode()) throw new IllegalArgumentException("max.poll.records says how much a fetch takes");
          yield consumer(actor).fetch(scenario.findValue("segment.ms") != null);
        }
        case "leave" -> retire(actor).close();
        case "seek" -> consumer(actor).seek(partitionOf(actor, what), what.path("offset").asLong());
        case "pause", "resume" -> consumer(actor)
            .setPaused(what.isMissingNode() ? null : partitionOf(actor, what), operation.equals("pause"));
        case "commit-offset" -> commit(actor, what, fault);
        default -> throw new IllegalArgumentException("Kafka has no operation " + operation);
      };
    } catch (KafkaException refused) {
      // The client does not even start with these settings.
      return refused.getClass().getSimpleName();
    } finally {
      if (!fault.has("delay")) gateway.heal(clientId);
    }
  }

  private String askProducer(String actor, String operation, JsonNode what, JsonNode fault) throws Exception {
    ProducerActor producer;
    try {
      producer = producers.computeIfAbsent(actor, this::newProducer);
    } catch (KafkaException refused) {
      return refused.getClass().getSimpleName();
    }
    boolean sparesRetries = !fault.has("retries");
    Gateway.Fault harm = fault.isMissingNode() ? null : faultOf(REQUESTS.get(operation), fault, sparesRetries);
    String answer = producer.ask(operation, harm, () -> switch (operation) {
      case "produce" -> producer.produce(recordOf(what));
      case "send-offsets" -> producer.sendOffsets(offsetsOf(actor, what), consumer(actor).groupMetadata());
      default -> producer.transact(operation);
    });
    cluster.awaitMarkers(producer.transactionalId);
    return answer;
  }

  /** As in a scenario, an error always hits the retries too. */
  private static Gateway.Fault faultOf(ApiKeys request, JsonNode fault, boolean sparesRetries) {
    if (fault.has("delay")) return new Gateway.Fault(request, Gateway.Fault.Kind.DELAY, null, false);
    if (fault.has("error"))
      return new Gateway.Fault(request, Gateway.Fault.Kind.ERROR, fault.path("error").asText(), false);
    String loss = fault.isTextual() ? fault.asText() : fault.path("kind").asText();
    return new Gateway.Fault(
        request, Gateway.Fault.Kind.valueOf(loss.toUpperCase().replace('-', '_')), null, sparesRetries);
  }

  ConsumerActor consumer(String actor) {
    return consumers.computeIfAbsent(actor, this::newConsumer);
  }

  /** The process is gone without a word. Its client stands still for ever, which the broker cannot tell from that. */
  void crash(String actor) {
    if (consumers.containsKey(actor)) retire(actor).freeze();
    producers.remove(actor);
  }

  /** The group may know the member for some time yet, and be asked who it was and in which generation. */
  private ConsumerActor retire(String actor) {
    ConsumerActor consumer = consumers.remove(actor);
    formerMembers.put(consumer.memberId(), actor);
    generations.merge(groupOf(actor), consumer.generation(), Math::max);
    return consumer;
  }

  /** A process that lives ends in order before it starts anew. */
  void restart(String actor) throws Exception {
    if (consumers.containsKey(actor)) retire(actor).close();
    ProducerActor producer = producers.remove(actor);
    if (producer == null) return;
    producer.close();
    cluster.awaitMarkers(producer.transactionalId);
  }

  /** Lets the members of a group join anew, but for those in "without". */
  void rebalance(JsonNode what) {
    String group = what.isTextual() ? what.asText() : what.path("group").asText();
    List<String> without = new ArrayList<>();
    what.path("without").forEach(name -> without.add(name.asText()));
    consumers.forEach((actor, consumer) -> {
      if (groupOf(actor).equals(group) && !without.contains(actor)) consumer.joinAnew();
    });
  }

  private String groupOf(String actor) {
    return scenario.path("actors").path(actor).path("group").asText();
  }

  private ConsumerActor newConsumer(String name) {
    JsonNode actor = scenario.path("actors").path(name);
    String group = actor.path("group").asText();
    List<String> topics = cluster.topicsOf(group);
    Map<String, Object> config = new HashMap<>();
    config.put("bootstrap.servers", gateway.bootstrap());
    config.put("client.id", Names.shared(schedule, name));
    config.put("group.id", Names.shared(schedule, group));
    config.put("auto.offset.reset", scenario.path("groups").path(group).path("reset").asText("latest"));
    config.put("enable.auto.commit", false);
    config.put("default.api.timeout.ms", 5_000);
    config.putAll(Settings.of(actor.path("consumer")));
    List<String> told = assignments.computeIfAbsent(name, unknown -> new ArrayList<>());
    ConsumerActor consumer = new ConsumerActor(config, topics.stream().map(cluster::shared).toList(), told);
    if (actor.path("subscribe").asBoolean()) return consumer;
    List<Integer> numbers = new ArrayList<>();
    actor.path("partitions").forEach(partition -> numbers.add(partition.asInt()));
    consumer.assign(topics.stream()
        .flatMap(topic -> cluster.partitionsOf(topic).stream())
        .filter(partition -> numbers.isEmpty() || numbers.contains(partition.partition()))
        .toList());
    return consumer;
  }

  private TopicPartition partitionOf(String actor, JsonNode what) {
    String topic = what.path("topic").asText(cluster.topicsOf(groupOf(actor)).get(0));
    return new TopicPartition(cluster.shared(topic), what.path("partition").asInt());
  }

  private Map<TopicPartition, OffsetAndMetadata> offsetsOf(String actor, JsonNode what) {
    JsonNode next = what.has("offset") ? what.path("offset") : what;
    return Map.of(partitionOf(actor, what), new OffsetAndMetadata(next.asLong(), what.path("metadata").asText("")));
  }

  /** The next step comes when the coordinator knows of the member. */
  private String join(String actor) throws Exception {
    ConsumerActor consumer = consumer(actor);
    consumer.join();
    long end = System.nanoTime() + JOIN_MILLISECONDS * 1_000_000;
    while (System.nanoTime() < end) {
      Thread.sleep(100);
      String answer = consumer.polled();
      if (!answer.equals("ok")) return answer;
      if (cluster.hasMember(groupOf(actor), Names.shared(schedule, actor), consumer.memberId())) break;
    }
    return "ok";
  }

  private String commit(String actor, JsonNode what, JsonNode fault) {
    Map<TopicPartition, OffsetAndMetadata> offsets = offsetsOf(actor, what);
    ConsumerActor consumer = consumer(actor);
    if (!what.path("async").asBoolean()) return consumer.commitSync(offsets);
    CompletableFuture<String> answer = consumer.commitAsync(offsets);
    if (fault.has("delay")) {
      underWay.put(fault.path("delay").asText(), new UnderWay(actor, answer));
      return null;
    }
    consumer.awaitCommits();
    return answer.getNow("no answer");
  }

  /** Lets the commit arrive that is under way until the step with this label; null where none is. */
  String arrive(String label) throws IOException {
    UnderWay commit = underWay.remove(label);
    if (commit == null) return null;
    gateway.heal(Names.shared(schedule, commit.actor()));
    consumer(commit.actor()).awaitCommits();
    return commit.actor() + " commit-offset: " + commit.answer().getNow("no answer");
  }

  private JsonNode recordOf(JsonNode what) {
    JsonNode event = scenario.path("events").path(what.isTextual() ? what.asText() : what.path("event").asText());
    ObjectNode fields = event.isMissingNode() ? new ObjectMapper().createObjectNode() : event.deepCopy();
    if (what.isObject()) fields.setAll((ObjectNode) what);
    return fields;
  }

  /** Each has a client id of its own, so that a fault can go on for one that has crashed. */
  private ProducerActor newProducer(String name) {
    String clientId = Names.shared(schedule, name + "-producer-" + allProducers.size());
    JsonNode settings = scenario.path("actors").path(name).path("producer");
    ProducerActor producer = new ProducerActor(schedule, clientId, settings, gateway);
    allProducers.add(producer);
    return producer;
  }

  /** The broker keeps the client id of a static member's first life, so that only the member id tells who it is. */
  Map<String, String> byMemberId() {
    Map<String, String> actors = new HashMap<>(formerMembers);
    consumers.forEach((actor, consumer) -> actors.put(consumer.memberId(), actor));
    return actors;
  }

  /** The generation of the group as its members know it; one that has missed a rebalance knows an older one. */
  int generationOf(String group) {
    int former = generations.getOrDefault(group, -1);
    return consumers.entrySet().stream()
        .filter(actor -> groupOf(actor.getKey()).equals(group))
        .mapToInt(actor -> actor.getValue().generation())
        .reduce(former, Math::max);
  }

  /** What each member was given and gave up, in order. */
  List<String> describe() {
    return assignments.entrySet().stream()
        .filter(member -> !member.getValue().isEmpty())
        .map(member -> member.getKey() + ": " + String.join(", ", member.getValue()))
        .toList();
  }

  void close() {
    consumers.values().forEach(ConsumerActor::close);
    allProducers.forEach(ProducerActor::close);
  }
}
