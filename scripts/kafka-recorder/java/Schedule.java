import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A scenario of which only Kafka's part is played: its steps against the broker, and a line for what came of each. */
final class Schedule implements AutoCloseable {
  /** What happens by itself within a time has happened so much later at the latest. */
  private static final long SLACK_MILLISECONDS = 1_000;

  /** What may stand beside an action. */
  private static final Set<String> MODIFIERS = Set.of("say", "label", "fault", "expect");

  private static final Set<String> LOCAL = Set.of("seek", "pause", "resume", "begin-transaction");

  private final Cluster cluster;
  private final Actors actors;
  private final JsonNode steps;
  private final List<String> lines = new ArrayList<>();

  /** {@code simulated} is null with real brokers, and {@code replicas} unless a topic declares its replicas. */
  Schedule(String name, Path file, Gateway gateway, SimulatedBroker simulated, Replicas replicas) throws Exception {
    JsonNode scenario = new YAMLMapper().readTree(file.toFile());
    Settings.of(scenario.path("broker")).forEach((setting, value) -> {
      if (!value.equals((replicas == null ? Brokers.SETTINGS : Brokers.REPLICA_SETTINGS).get(setting)))
        throw new IllegalArgumentException("The brokers run with another " + setting);
    });
    cluster = new Cluster(name, scenario, gateway, simulated, replicas);
    actors = new Actors(name, scenario, gateway, cluster);
    steps = scenario.path("steps");
  }

  List<String> play() throws Exception {
    for (JsonNode step : steps) play(step);
    lines.add("");
    lines.addAll(cluster.describe(actors.byMemberId(), actors::generationOf));
    lines.addAll(actors.describe());
    return lines;
  }

  /** What the step does. A step that only tells something does nothing. */
  private static Map.Entry<String, JsonNode> actionOf(JsonNode step) {
    return step.properties().stream()
        .filter(part -> !MODIFIERS.contains(part.getKey()))
        .findFirst()
        .orElse(Map.entry("say", step));
  }

  private void play(JsonNode step) throws Exception {
    String arrived = actors.arrive(step.path("label").asText());
    if (arrived != null) lines.add(arrived);
    Map.Entry<String, JsonNode> action = actionOf(step);
    JsonNode what = action.getValue();
    switch (action.getKey()) {
      case "advance" -> Thread.sleep(Settings.milliseconds(what.asText()) + SLACK_MILLISECONDS);
      case "freeze" -> actors.consumer(what.asText()).freeze();
      case "thaw" -> actors.consumer(what.asText()).thaw();
      case "crash" -> actors.crash(what.asText());
      case "restart" -> actors.restart(what.asText());
      case "add-partitions" -> cluster.addPartitions(what.path("topic").asText(), what.path("partitions").asInt());
      case "rebalance" -> actors.rebalance(what);
      case "broker" -> cluster.change(what);
      case "delete-records" -> cluster.deleteRecords(what);
      case "say" -> { }
      default -> {
        String operation = what.isTextual() ? what.asText() : what.fieldNames().next();
        String answer = actors.ask(action.getKey(), operation, what.path(operation), step.path("fault"));
        // The simulator's trace has no operation for a call that succeeds without the broker.
        boolean isLocal = LOCAL.contains(operation) && (operation.equals("seek") || answer.equals("ok"));
        if (answer != null && !isLocal) lines.add(action.getKey() + " " + operation + ": " + answer);
      }
    }
    if (action.getKey().matches("broker|advance")) lines.addAll(cluster.describeReplicas());
  }

  static boolean declaresReplicas(Path file) {
    try {
      return new YAMLMapper().readTree(file.toFile()).path("topics").findValue("replicas") != null;
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  @Override
  public void close() throws IOException {
    actors.close();
    cluster.close();
  }
}
