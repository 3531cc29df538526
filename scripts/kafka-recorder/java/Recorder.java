import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** Plays every schedule of the folder, or those that are named, and writes what came of each into a file beside it. */
public final class Recorder {
  /** Schedules spend most of their time waiting, so that many share a processor. */
  static final int AT_A_TIME = 8;
  private static final String REQUESTS = "requests";

  private Recorder() {}

  public static void main(String[] arguments) throws Exception {
    List<String> names = List.of(arguments);
    Path schedules = Path.of(System.getProperty("schedules"));
    Path folder = Files.createTempDirectory("kafka-record-");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(folder)));
    boolean complete = true;
    if (isChosen(AdminCalls.NAME, names)) recordAdmin(schedules, folder.resolve(AdminCalls.NAME));
    if (isChosen(REQUESTS, names)) complete = recordRequests(schedules, folder.resolve(REQUESTS));
    if (isChosen(Assignments.NAME, names))
      Files.write(schedules.resolveSibling(Assignments.NAME + ".txt"), new Assignments().compute());
    if (isChosen(KeylessBatches.NAME, names) || !chosen(schedules, names, false).isEmpty())
      complete &= recordSchedules(schedules, folder, names);
    List<Path> replicated = chosen(schedules, names, true);
    if (!replicated.isEmpty()) complete &= recordReplicas(replicated, folder.resolve("replicas"));
    // Clients that a schedule has let crash still have threads.
    System.exit(complete ? 0 : 1);
  }

  static boolean isChosen(String name, List<String> names) {
    return names.isEmpty() || names.contains(name);
  }

  private static void recordAdmin(Path schedules, Path folder) throws Exception {
    try (Gateway gateway = new Gateway(); Brokers brokers = new Brokers(folder, gateway, 1, Brokers.LONE_SETTINGS)) {
      Files.write(schedules.resolveSibling(AdminCalls.NAME + ".txt"), AdminCalls.answers(gateway));
    }
  }

  /** The test that compares the simulated broker's replies with the recording also makes it, if it gets an address. */
  private static boolean recordRequests(Path schedules, Path folder) throws Exception {
    try (Gateway gateway = new Gateway(); Brokers brokers = new Brokers(folder, gateway, 1, Brokers.LONE_SETTINGS)) {
      ProcessBuilder test = new ProcessBuilder("node", "node_modules/vitest/vitest.mjs", "run",
          "test/suites/conformance/kafka/requests.test.ts");
      test.environment().put("INBOX_SIM_RECORDED_KAFKA", gateway.bootstrap());
      return test.directory(schedules.resolve("../../../../..").toFile()).inheritIO().start().waitFor() == 0;
    }
  }

  private static boolean recordSchedules(Path schedules, Path folder, List<String> names) throws Exception {
    try (Gateway gateway = new Gateway(); Brokers brokers = new Brokers(folder, gateway, 2, Brokers.SETTINGS)) {
      ExecutorService players = Executors.newFixedThreadPool(AT_A_TIME);
      List<Future<Boolean>> played = chosen(schedules, names, false).stream()
          .map(file -> players.submit(() -> record(file, gateway, null)))
          .toList();
      boolean complete = true;
      for (Future<Boolean> each : played) complete &= each.get();
      if (isChosen(KeylessBatches.NAME, names))
        Files.write(schedules.resolveSibling(KeylessBatches.NAME + ".txt"), KeylessBatches.measure(gateway));
      return complete;
    }
  }

  /** These stop brokers, so they have a cluster of their own and take turns. */
  private static boolean recordReplicas(List<Path> files, Path folder) throws Exception {
    try (Gateway gateway = new Gateway();
        Brokers brokers = new Brokers(folder, gateway, Replicas.MOST + 1, Brokers.REPLICA_SETTINGS)) {
      boolean complete = true;
      for (Path file : files) complete &= record(file, gateway, new Replicas(brokers, null, gateway));
      return complete;
    }
  }

  static List<Path> chosen(Path schedules, List<String> names, boolean withReplicas) throws IOException {
    try (Stream<Path> files = Files.list(schedules)) {
      return files.filter(file -> file.toString().endsWith(".yaml"))
          .filter(file -> isChosen(nameOf(file), names))
          .filter(file -> Schedule.declaresReplicas(file) == withReplicas)
          .sorted()
          .toList();
    }
  }

  private static boolean record(Path file, Gateway gateway, Replicas replicas) {
    String name = nameOf(file);
    try (Schedule schedule = new Schedule(name, file, gateway, null, replicas)) {
      Files.write(file.resolveSibling(name + ".txt"), schedule.play());
      System.out.println(name);
      return true;
    } catch (Exception error) {
      System.err.println("The schedule " + name + " cannot be recorded.");
      error.printStackTrace();
      return false;
    }
  }

  static String nameOf(Path file) {
    return file.getFileName().toString().replaceFirst("\\.yaml$", "");
  }

  private static void delete(Path folder) {
    try (Stream<Path> files = Files.walk(folder)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    } catch (IOException error) {
      System.err.println("Delete this folder yourself: " + folder);
    }
  }
}
