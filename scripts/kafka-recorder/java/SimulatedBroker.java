import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The simulated broker on its port, in a process of Node that ends with this one. */
final class SimulatedBroker implements AutoCloseable {
  private final Writer input;
  private final BufferedReader output;

  SimulatedBroker(Path script, Gateway gateway, Map<String, String> settings) throws IOException {
    int port = Brokers.freePort();
    List<String> command = new ArrayList<>(List.of("node", script.toString(), "" + port, "" + gateway.open(port)));
    settings.forEach((name, value) -> command.add(name + "=" + value));
    Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    input = process.outputWriter();
    output = process.inputReader();
    awaitLine();
  }

  /** Only the broker's owner can change its replicas. {@code subject} is a topic or the number of a broker. */
  synchronized void change(String what, String subject) throws IOException {
    input.write(what + " " + subject + "\n");
    input.flush();
    awaitLine();
  }

  private void awaitLine() throws IOException {
    if (output.readLine() == null) throw new IOException("The simulated broker has ended.");
  }

  @Override
  public void close() throws IOException {
    input.close();
  }
}
