import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.serializer.GsonSerializer;
import com.github.kagkarlsson.scheduler.task.FailureHandler;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.github.kagkarlsson.scheduler.task.schedule.FixedDelay;
import com.google.gson.Gson;
import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;
import java.net.*;
import java.time.*;
import java.util.concurrent.Executors;

/** A request only schedules a task, which stores the order and charges it. A recurring task shares the table. */
public class Charges {
  record Order(String id, int amount) {}

  static final Gson gson = new Gson();
  static final HikariDataSource pool = new HikariDataSource();

  static void charge(Order order) {
    try {
      var call = (HttpURLConnection) new URL(System.getenv("BANK_URL") + "/charges").openConnection();
      call.setRequestProperty("Idempotency-Key", order.id());
      call.setRequestProperty("Content-Type", "application/json");
      call.setReadTimeout(5000);
      call.setDoOutput(true);
      call.getOutputStream().write(gson.toJson(order).getBytes());
      call.getInputStream().close();
      try (var connection = pool.getConnection();
          var insert = connection.prepareStatement("INSERT INTO orders VALUES (?, ?, 'paid') ON CONFLICT DO NOTHING")) {
        insert.setString(1, order.id());
        insert.setInt(2, order.amount());
        insert.execute();
      }
    } catch (Exception error) {
      throw new RuntimeException(error);
    }
  }

  public static void main(String[] args) throws Exception {
    var url = URI.create(System.getenv("DATABASE_URL"));
    pool.setJdbcUrl("jdbc:postgresql://" + url.getHost() + ":" + url.getPort() + url.getPath());
    pool.setUsername(System.getenv("PGUSER"));
    pool.setPassword(System.getenv("PGPASSWORD"));
    pool.setMaximumPoolSize(4);
    var second = Duration.ofSeconds(1);
    var charge = Tasks.oneTime("charge", Order.class)
        .onFailure(new FailureHandler.OnFailureRetryLater<>(second))
        .execute((task, context) -> charge(task.getData()));
    var report = Tasks.recurring("report", FixedDelay.ofSeconds(3)).execute((task, context) -> System.out.println("alive"));
    var scheduler = Scheduler.create(pool, charge).startTasks(report).serializer(new GsonSerializer())
        .pollingInterval(second).heartbeatInterval(second).registerShutdownHook().build();
    scheduler.start();

    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(System.getenv("PORT"))), 0);
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext("/orders", exchange -> {
      try {
        var order = gson.fromJson(new String(exchange.getRequestBody().readAllBytes()), Order.class);
        scheduler.scheduleIfNotExists(charge.instance(order.id(), order), Instant.now());
        exchange.sendResponseHeaders(202, -1);
      } catch (RuntimeException error) {
        exchange.sendResponseHeaders(500, -1);
      }
      exchange.close();
    });
    server.start();
  }
}
