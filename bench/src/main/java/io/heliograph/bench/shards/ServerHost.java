package io.heliograph.bench.shards;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.heliograph.base.time.ServerClock;
import io.heliograph.bench.process.MeasuredProcess;
import io.heliograph.bench.process.Ports;
import io.heliograph.bench.process.ServerCommandLine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A server JVM that starts and stops whole servers on request. Servers that run one after another
 * share its compiled code, so a small shard is measured as warm as a large one. Confined to one
 * thread.
 */
public final class ServerHost implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final MeasuredProcess process;
  private final Socket control;

  /**
   * @param settings empty to stop the server
   */
  record Order(String server, Map<String, String> settings) {}

  private ServerHost(MeasuredProcess process, Socket control) {
    this.process = process;
    this.control = control;
  }

  /**
   * @param directory a new directory for the process's output
   */
  static ServerHost start(ServerCommandLine command, Path directory)
      throws IOException, InterruptedException {
    Path portFile = Files.createDirectories(directory).resolve("port");
    MeasuredProcess process =
        MeasuredProcess.start(
            command.hosting(ServerHost.class, List.of(portFile.toString())),
            directory.resolve("servers.out"));
    try {
      Ports.awaitFile(process, portFile);
      int port = Integer.parseInt(Files.readString(portFile));
      return new ServerHost(process, new Socket(InetAddress.getLoopbackAddress(), port));
    } catch (IOException | InterruptedException | RuntimeException e) {
      process.close();
      throw e;
    }
  }

  /** Starts a server, and waits until it has caught up with its topic. */
  void startServer(String name, int queryPort, Map<String, String> settings)
      throws IOException, InterruptedException {
    Map<String, String> all = new HashMap<>(settings);
    all.put("query-address", "127.0.0.1:" + queryPort);
    send(new Order(name, all));
    Ports.awaitCaughtUp(process, queryPort);
  }

  /** Stops a server, which makes its data durable. */
  void stopServer(String name) throws IOException {
    send(new Order(name, Map.of()));
  }

  private void send(Order order) throws IOException {
    new DataOutputStream(control.getOutputStream()).writeUTF(JSON.writeValueAsString(order));
    if (control.getInputStream().read() < 0) {
      throw new IOException(
          "cannot start or stop " + order.server() + "; see servers.out in the work directory");
    }
  }

  /** The CPU time of the process so far, without the JIT compilers. */
  double cpuSeconds() {
    return process.cpuTime().minus(process.threadTimes().compiling()).nanos() / 1e9;
  }

  @Override
  public void close() throws IOException {
    control.close();
    process.close();
  }

  /**
   * The entry point of the process. It exits when the driver disconnects.
   *
   * <p>The argument is the file to write the control port to.
   */
  public static void main(String[] arguments) {
    try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Path written =
          Files.writeString(Path.of(arguments[0] + ".new"), "" + listener.getLocalPort());
      Files.move(written, Path.of(arguments[0]), StandardCopyOption.ATOMIC_MOVE);
      serve(listener.accept());
    } catch (Exception e) {
      // The outermost level. The servers' threads would keep the process alive.
      e.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
  }

  private static void serve(Socket driver) throws Exception {
    Map<String, AutoCloseable> servers = new HashMap<>();
    DataInputStream orders = new DataInputStream(driver.getInputStream());
    while (true) {
      Order order = JSON.readValue(orders.readUTF(), Order.class);
      if (order.settings().isEmpty()) {
        Optional.ofNullable(servers.remove(order.server())).orElseThrow().close();
      } else {
        servers.put(order.server(), open(order.settings(), Instant::now));
      }
      driver.getOutputStream().write(0);
    }
  }

  /** Starts a server in this JVM. Uses reflection, because no module depends on the server. */
  public static AutoCloseable open(Map<String, String> keys, ServerClock clock)
      throws ReflectiveOperationException {
    Class<?> settings = Class.forName("io.heliograph.server.config.Settings");
    Object resolved =
        settings
            .getMethod("resolve", Optional.class, Map.class, Map.class)
            .invoke(null, Optional.empty(), Map.of(), keys);
    return (AutoCloseable)
        Class.forName("io.heliograph.server.HeliographServer")
            .getMethod(
                "start", settings, UnaryOperator.class, ServerClock.class, UnaryOperator.class)
            .invoke(null, resolved, UnaryOperator.identity(), clock, UnaryOperator.identity());
  }
}
