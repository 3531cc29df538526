import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/** Stands between the clients and the brokers, and does to a client's requests what a fault of the schedule says. */
final class Gateway implements AutoCloseable {
  /**
   * What happens to each request of one kind: it gets an error, or no reply comes, because one of the two is lost, or
   * it is under way until the fault is over. With {@code sparesRetries}, only the first request is lost.
   */
  record Fault(ApiKeys request, Kind kind, String error, boolean sparesRetries) {
    enum Kind { ERROR, LOST_REQUEST, LOST_REPLY, DELAY }
  }

  private final List<ServerSocket> listeners = new ArrayList<>();
  private final Map<String, Fault> faults = new ConcurrentHashMap<>();
  /** Connections of a client that get no reply any more. */
  private final Map<String, Set<Socket>> silent = new ConcurrentHashMap<>();

  /** Returns the port under which clients reach the broker that listens at {@code brokerPort}. */
  int open(int brokerPort) throws IOException {
    ServerSocket listener = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
    listeners.add(listener);
    start("gateway", () -> {
      while (true) serve(listener.accept(), brokerPort);
    });
    return listener.getLocalPort();
  }

  /** Where clients find the first broker. */
  String bootstrap() {
    return "127.0.0.1:" + listeners.get(0).getLocalPort();
  }

  /** Holds for all requests of the client until {@link #heal}, and so for its retries, unless it spares them. */
  void harm(String clientId, Fault fault) {
    faults.put(clientId, fault);
  }

  void heal(String clientId) throws IOException {
    faults.remove(clientId);
    Set<Socket> connections = silent.remove(clientId);
    if (connections != null) for (Socket connection : connections) connection.close();
  }

  @Override
  public void close() throws IOException {
    for (ServerSocket listener : listeners) listener.close();
  }

  private void serve(Socket client, int brokerPort) throws IOException {
    Socket broker;
    try {
      broker = new Socket(InetAddress.getLoopbackAddress(), brokerPort);
    } catch (ConnectException stopped) {
      client.close();
      return;
    }
    client.setTcpNoDelay(true);
    broker.setTcpNoDelay(true);
    // The replies that replace those of the broker, by correlation id. After an empty one the connection is silent.
    Map<Integer, ByteBuffer> replaced = new ConcurrentHashMap<>();
    start("requests", () -> {
      try (client; broker) {
        forwardRequests(client, broker, replaced);
      }
    });
    start("replies", () -> {
      try (client; broker) {
        forwardReplies(broker, client, replaced);
      }
    });
  }

  private void forwardRequests(Socket client, Socket broker, Map<Integer, ByteBuffer> replaced) throws IOException {
    DataInputStream in = new DataInputStream(client.getInputStream());
    DataOutputStream out = new DataOutputStream(broker.getOutputStream());
    while (true) {
      ByteBuffer frame = read(in);
      RequestHeader header = RequestHeader.parse(frame.duplicate());
      Fault fault = faults.get(String.valueOf(header.clientId()));
      if (fault != null && fault.request() == header.apiKey() && fault.kind() == Fault.Kind.DELAY) {
        // What the client sends later on this connection stands behind the request.
        while (faults.get(header.clientId()) == fault) pause();
      } else if (fault != null && fault.request() == header.apiKey()) {
        boolean isRefused = fault.kind() == Fault.Kind.ERROR;
        if (!isRefused) silent.computeIfAbsent(header.clientId(), id -> ConcurrentHashMap.newKeySet()).add(client);
        ByteBuffer reply = isRefused ? ErrorReplies.to(frame, fault.error()) : ByteBuffer.allocate(0);
        replaced.put(header.correlationId(), reply);
        if (fault.kind() != Fault.Kind.LOST_REPLY) frame = harmless(header);
        if (fault.sparesRetries()) faults.remove(header.clientId());
      }
      write(out, frame);
    }
  }

  /** A client takes replies only in the order of its requests. So the broker answers something else in the meantime. */
  private static ByteBuffer harmless(RequestHeader header) {
    short version = 0;
    RequestHeader question =
        new RequestHeader(ApiKeys.API_VERSIONS, version, header.clientId(), header.correlationId());
    return RequestUtils.serialize(question.data(), question.headerVersion(), new ApiVersionsRequestData(), version);
  }

  private static void forwardReplies(Socket broker, Socket client, Map<Integer, ByteBuffer> replaced)
      throws IOException {
    DataInputStream in = new DataInputStream(broker.getInputStream());
    DataOutputStream out = new DataOutputStream(client.getOutputStream());
    boolean isSilent = false;
    while (true) {
      ByteBuffer frame = read(in);
      ByteBuffer other = replaced.remove(frame.getInt(0));
      isSilent |= other != null && !other.hasRemaining();
      if (!isSilent) write(out, other == null ? frame : other);
    }
  }

  private static ByteBuffer read(DataInputStream in) throws IOException {
    byte[] frame = new byte[in.readInt()];
    in.readFully(frame);
    return ByteBuffer.wrap(frame);
  }

  private static void write(DataOutputStream out, ByteBuffer frame) throws IOException {
    out.writeInt(frame.remaining());
    out.write(frame.array(), frame.arrayOffset() + frame.position(), frame.remaining());
    out.flush();
  }

  private static void pause() throws InterruptedIOException {
    try {
      Thread.sleep(10);
    } catch (InterruptedException error) {
      throw new InterruptedIOException();
    }
  }

  private interface Work {
    void run() throws IOException;
  }

  /** An end of a connection ends its threads. */
  private static void start(String name, Work work) {
    Thread thread = new Thread(() -> {
      try {
        work.run();
      } catch (IOException ended) {
        // The client or the broker has closed the connection.
      }
    }, name);
    thread.setDaemon(true);
    thread.start();
  }
}
