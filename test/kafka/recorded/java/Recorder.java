import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;

/** Plays every schedule of the folder, or those that are named, and writes what came of each into a file beside it. */
public final class Recorder {
  /** Schedules spend most of their time waiting, so that many share a processor. */
  private static final int AT_A_TIME = 8;

  private Recorder() {}

  public static void main(String[] names) throws Exception {
    Path schedules = Path.of(System.getProperty("schedules"));
    Path folder = Files.createTempDirectory("kafka-record-");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(folder)));
    boolean complete;
    try (Gateway gateway = new Gateway(); Brokers brokers = new Brokers(folder, gateway)) {
      createOffsetsTopic(gateway);
      ExecutorService players = Executors.newFixedThreadPool(AT_A_TIME);
      List<Future<Boolean>> played = chosen(schedules, List.of(names)).stream()
          .map(file -> players.submit(() -> record(file, gateway)))
          .toList();
      complete = true;
      for (Future<Boolean> each : played) complete &= each.get();
      if (names.length == 0 || List.of(names).contains(KeylessBatches.NAME))
        Files.write(schedules.resolveSibling(KeylessBatches.NAME + ".txt"), KeylessBatches.measure(gateway));
    }
    // Clients that a schedule has let crash still have threads.
    System.exit(complete ? 0 : 1);
  }

  /** Kafka makes the topic for committed offsets when a group first needs it, and no schedule should wait for that. */
  private static void createOffsetsTopic(Gateway gateway) throws Exception {
    try (Admin admin = Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, gateway.bootstrap()))) {
      admin.listConsumerGroupOffsets("none").partitionsToOffsetAndMetadata().get();
    }
  }

  private static List<Path> chosen(Path schedules, List<String> names) throws IOException {
    try (Stream<Path> files = Files.list(schedules)) {
      return files.filter(file -> file.toString().endsWith(".yaml"))
          .filter(file -> names.isEmpty() || names.contains(nameOf(file)))
          .sorted()
          .toList();
    }
  }

  private static boolean record(Path file, Gateway gateway) {
    String name = nameOf(file);
    try (Schedule schedule = new Schedule(name, file, gateway)) {
      Files.write(file.resolveSibling(name + ".txt"), schedule.play());
      System.out.println(name);
      return true;
    } catch (Exception error) {
      System.err.println("The schedule " + name + " cannot be recorded.");
      error.printStackTrace();
      return false;
    }
  }

  private static String nameOf(Path file) {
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
