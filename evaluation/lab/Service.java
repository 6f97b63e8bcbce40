import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A Java service of the lab. It has no telemetry code: system.py starts it with the Java agent. */
final class Service {

  private static final int THREADS = 8;
  private static final int POOL_SIZE = 4;
  private static final int EXPORT_SECONDS = 3;
  private static final Logger LOG = Logger.getLogger(System.getenv("OTEL_SERVICE_NAME"));

  private final Path home = Path.of(System.getenv("LAB_HOME"));
  private final Map<String, List<String>> ports = table("LAB_PORTS", " ");
  private final Map<String, HikariDataSource> pools = new ConcurrentHashMap<>();
  private final Channel channel;

  private Service() throws Exception {
    ConnectionFactory broker = new ConnectionFactory();
    broker.setHost("broker");
    broker.setPort(Integer.parseInt(port("broker")));
    broker.setVirtualHost(System.getenv("LAB_VHOST"));
    broker.setRequestedHeartbeat(0);
    channel = broker.newConnection().createChannel();
  }

  public static void main(String[] arguments) throws Exception {
    new Service().serve();
  }

  private void serve() throws IOException {
    int port = Integer.parseInt(System.getenv("LAB_PORT"));
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
    table("LAB_ROUTES", ";")
        .forEach((route, steps) -> server.createContext(route, call -> handle(call, route, steps)));
    ExecutorService workers = Executors.newFixedThreadPool(THREADS);
    server.setExecutor(workers);
    server.start();
    Executors.newSingleThreadScheduledExecutor()
        .scheduleAtFixedRate(() -> runExports(workers), 0, EXPORT_SECONDS, TimeUnit.SECONDS);
    Files.writeString(home.resolve("ready"), "");
  }

  /** Background jobs that occupy all request threads for most of the time. */
  private void runExports(ExecutorService workers) {
    for (int i = 0; i < THREADS && has("thread_exhaustion"); i++) {
      workers.submit(() -> sleep(EXPORT_SECONDS * 950));
    }
  }

  private void handle(HttpExchange exchange, String route, List<String> steps) throws IOException {
    int status = 200;
    String customer = Objects.toString(exchange.getRequestHeaders().getFirst("customer"), "");
    try {
      if (affects(customer, "share_errors")) {
        throw new IOException("no contract");
      }
      if (affects(customer, "share_slow")) {
        sleep(1_000);
      }
      for (String step : steps) {
        String[] words = step.split(" ", 3);
        switch (words[0]) {
          case "call" -> call(words[1], words[2], customer);
          case "sql" -> sql(words[1], words[2]);
          case "publish" -> channel.basicPublish("", words[1], null, new byte[64]);
          case "spool" ->
              Files.writeString(
                  has("disk_full") ? Path.of("/dev/full") : home.resolve("spool"), "record");
          default -> throw new IllegalArgumentException("unknown step: " + step);
        }
      }
      LOG.info("handled " + route);
    } catch (IOException | SQLException e) {
      LOG.log(Level.SEVERE, route + " failed: " + e.getMessage(), e);
      status = 500;
    }
    try (exchange) {
      exchange.sendResponseHeaders(status, -1);
    }
  }

  private void call(String host, String route, String customer) throws IOException {
    boolean isStorm = has("retry_storm");
    for (int remaining = isStorm ? 7 : 0; ; remaining--) {
      URI uri = URI.create("http://" + host + ":" + port(host) + route);
      HttpURLConnection request = (HttpURLConnection) uri.toURL().openConnection();
      request.setConnectTimeout(3_000);
      request.setReadTimeout(isStorm ? 2 : 3_000);
      request.setRequestProperty("authorization", has("expired_credential") ? "expired" : "valid");
      request.setRequestProperty("customer", customer);
      try {
        request.getInputStream().close();
        return;
      } catch (IOException e) {
        if (remaining == 0) {
          throw e;
        }
      }
    }
  }

  private void sql(String host, String text) throws SQLException {
    Connection connection = pools.computeIfAbsent(host, this::newPool).getConnection();
    try (PreparedStatement statement = connection.prepareStatement(text)) {
      statement.setInt(1, ThreadLocalRandom.current().nextInt(Integer.getInteger("lab.rows")));
      statement.execute();
    } finally {
      if (has("pool_exhaustion")) {
        Thread.startVirtualThread(() -> closeAfterFault(connection));
      } else {
        connection.close();
      }
    }
  }

  private void closeAfterFault(Connection connection) {
    try (connection) {
      while (has("pool_exhaustion")) {
        sleep(200);
      }
    } catch (SQLException e) {
      LOG.log(Level.WARNING, "could not close a connection", e);
    }
  }

  private HikariDataSource newPool(String host) {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl("jdbc:postgresql://" + host + ":" + port(host) + "/postgres?user=lab");
    pool.setMaximumPoolSize(POOL_SIZE);
    pool.setConnectionTimeout(1_000);
    return pool;
  }

  private String port(String host) {
    List<String> replicas = ports.get(host);
    return replicas.get(ThreadLocalRandom.current().nextInt(replicas.size()));
  }

  private boolean has(String fault) {
    return Files.exists(home.resolve(fault));
  }

  private boolean affects(String customer, String fault) {
    return Stream.of(customer.split(" ")).anyMatch(value -> has(fault + "-" + value));
  }

  private static void sleep(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Reads a variable whose lines each have a key and its values. */
  private static Map<String, List<String>> table(String variable, String separator) {
    return System.getenv(variable)
        .lines()
        .map(line -> List.of(line.split(separator)))
        .collect(Collectors.toMap(List::getFirst, row -> row.subList(1, row.size())));
  }
}
