import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Lets the Java client do against the simulated broker's port what it did against Kafka, and compares the answers. */
public final class Replayer {
  private static final String EXCEPTIONS = "port-differs.yaml";
  /** The longest schedule takes less than two minutes. */
  private static final int PATIENCE_MINUTES = 5;

  private final Path schedules = Path.of(System.getProperty("schedules"));
  private final Path script = schedules.resolveSibling("port.mjs");
  private final Map<String, String> exceptions =
      new YAMLMapper().readValue(schedules.resolveSibling(EXCEPTIONS).toFile(), new TypeReference<>() {});
  private final Set<String> judged = new HashSet<>();
  private int agreed;
  private int excused;
  private int failed;

  private Replayer() throws IOException {}

  public static void main(String[] arguments) throws Exception {
    List<String> names = List.of(arguments);
    Replayer replayer = new Replayer();
    if (Recorder.isChosen(AdminCalls.NAME, names)) replayer.callAdmin();
    replayer.play(names);
    replayer.playReplicas(names);
    for (String name : names.isEmpty() ? replayer.exceptions.keySet() : names)
      if (!replayer.judged.contains(name)) replayer.fail(name + ": there is no such schedule or call");
    System.out.println(replayer.agreed + " agree with Kafka, " + replayer.excused + " differ as " + EXCEPTIONS + " says, "
        + replayer.failed + " failed");
    // Clients that a schedule has let crash still have threads.
    System.exit(replayer.failed == 0 ? 0 : 1);
  }

  private void callAdmin() throws Exception {
    List<String> recorded = Files.readAllLines(schedules.resolveSibling(AdminCalls.NAME + ".txt"));
    try (Gateway gateway = new Gateway(); var broker = new SimulatedBroker(script, gateway, Brokers.LONE_SETTINGS)) {
      List<String> lines = AdminCalls.answers(gateway);
      if (lines.size() != recorded.size()) fail("The calls of Admin have changed; record them again.");
      else
        for (int index = 0; index < lines.size(); index++)
          compare(recorded.get(index).split(": ")[0], List.of(recorded.get(index)), List.of(lines.get(index)));
    }
    judged.add(AdminCalls.NAME);
  }

  private void play(List<String> names) throws Exception {
    try (Gateway gateway = new Gateway(); var broker = new SimulatedBroker(script, gateway, Brokers.SETTINGS)) {
      ExecutorService players = Executors.newFixedThreadPool(Recorder.AT_A_TIME);
      List<Path> files = Recorder.chosen(schedules, names, false);
      compareAll(files, file -> players.submit(() -> play(file, gateway, broker, null)));
      if (Recorder.isChosen(KeylessBatches.NAME, names)) {
        List<String> recorded = Files.readAllLines(schedules.resolveSibling(KeylessBatches.NAME + ".txt"));
        compare(KeylessBatches.NAME, recorded, KeylessBatches.measure(gateway));
      }
    }
  }

  /** These stop brokers, so each has a port of its own. */
  private void playReplicas(List<String> names) throws Exception {
    ExecutorService players = Executors.newFixedThreadPool(Recorder.AT_A_TIME);
    List<Path> files = Recorder.chosen(schedules, names, true);
    compareAll(files, file -> players.submit(() -> {
      try (Gateway gateway = new Gateway();
          var broker = new SimulatedBroker(script, gateway, Brokers.REPLICA_SETTINGS)) {
        return play(file, gateway, broker, new Replicas(null, broker, gateway));
      }
    }));
  }

  private void compareAll(List<Path> files, Function<Path, Future<List<String>>> start) throws Exception {
    List<Future<List<String>>> played = files.stream().map(start).toList();
    for (int index = 0; index < files.size(); index++) {
      String name = Recorder.nameOf(files.get(index));
      System.out.println(name);
      compare(name, Files.readAllLines(schedules.resolve(name + ".txt")), await(played.get(index)));
    }
  }

  private static List<String> play(Path file, Gateway gateway, SimulatedBroker broker, Replicas replicas) {
    try (Schedule schedule = new Schedule(Recorder.nameOf(file), file, gateway, broker, replicas)) {
      return schedule.play();
    } catch (Exception error) {
      return List.of(error.toString());
    }
  }

  private static List<String> await(Future<List<String>> played) throws Exception {
    try {
      return played.get(PATIENCE_MINUTES, TimeUnit.MINUTES);
    } catch (TimeoutException late) {
      return List.of("no end after " + PATIENCE_MINUTES + " minutes");
    }
  }

  private void compare(String name, List<String> recorded, List<String> answered) {
    judged.add(name);
    boolean agrees = recorded.equals(answered);
    if (agrees && exceptions.containsKey(name)) fail(name + " agrees now: take it out of " + EXCEPTIONS);
    else if (agrees) agreed++;
    else if (exceptions.containsKey(name)) excused++;
    else fail(name + " differs.\nKafka:\n  " + String.join("\n  ", recorded) + "\nThe port:\n  "
        + String.join("\n  ", answered));
  }

  private void fail(String message) {
    failed++;
    System.out.println(message);
  }
}
