import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Time;

/**
 * Runs two brokers in the folder that the argument names, until its input ends. Prints the ports of the first broker's
 * listeners: without security, with SASL and with TLS.
 */
public class TwoBrokers {
  public static void main(String[] args) throws Exception {
    String clusterId = Uuid.randomUuid().toString();
    int controller = freePort();
    int[] ports = {freePort(), freePort(), freePort()};
    String first = "PLAINTEXT://127.0.0.1:%d,SASL_PLAINTEXT://127.0.0.1:%d,SSL://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d"
        .formatted(ports[0], ports[1], ports[2], controller);
    try {
      start(Path.of(args[0], "1"), 1, clusterId, controller, first);
      start(Path.of(args[0], "2"), 2, clusterId, controller, "PLAINTEXT://127.0.0.1:" + freePort());
      System.out.println(ports[0] + " " + ports[1] + " " + ports[2]);
      System.in.readAllBytes();
    } catch (Exception error) {
      error.printStackTrace();
    }
    Runtime.getRuntime().halt(0);
  }

  private static void start(Path folder, int node, String clusterId, int controller, String listeners) throws Exception {
    Properties properties = new Properties();
    properties.putAll(Map.of(
        "process.roles", node == 1 ? "broker,controller" : "broker",
        "node.id", String.valueOf(node),
        "controller.quorum.voters", "1@127.0.0.1:" + controller,
        "listeners", listeners,
        "controller.listener.names", "CONTROLLER",
        "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,SSL:SSL,CONTROLLER:PLAINTEXT",
        "sasl.enabled.mechanisms", "PLAIN",
        "listener.name.sasl_plaintext.plain.sasl.jaas.config",
        "org.apache.kafka.common.security.plain.PlainLoginModule required;",
        "log.dirs", folder.resolve("data").toString()));
    properties.putAll(Map.of(
        "auto.create.topics.enable", "false",
        "group.initial.rebalance.delay.ms", "0",
        "offsets.topic.replication.factor", "1",
        "offsets.topic.num.partitions", "4",
        "transaction.state.log.replication.factor", "1",
        "transaction.state.log.min.isr", "1",
        "transaction.state.log.num.partitions", "2",
        "log.cleaner.dedupe.buffer.size", "2000000"));
    Path file = Files.createDirectories(folder).resolve("server.properties");
    try (OutputStream out = Files.newOutputStream(file)) {
      properties.store(out, null);
    }
    String[] format = {"format", "-t", clusterId, "-c", file.toString()};
    StorageTool.execute(format, new PrintStream(OutputStream.nullOutputStream()));
    new KafkaRaftServer(KafkaConfig.fromProps(properties), Time.SYSTEM).startup();
  }

  private static int freePort() throws Exception {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
