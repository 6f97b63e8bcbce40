package io.heliograph.objectstore.s3;

import io.heliograph.objectstore.ObjectStoreConfig;
import io.heliograph.testkit.UnusedPort;
import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/**
 * A process of Versity's S3 gateway on loopback, whose create-only writes are atomic. It has the
 * bucket and the keys of {@link LocalS3}.
 */
public final class Versitygw implements AutoCloseable {

  private static final String HOST = "127.0.0.1";
  private static final Duration POLL = Duration.ofMillis(20);
  private static final int POLLS_MAX = 3000;

  private final Process process;
  private final int port;

  private Versitygw(Process process, int port) {
    this.process = process;
    this.port = port;
  }

  /**
   * Starts it, or prints {@code skipped} if it is not on the PATH.
   *
   * @param directory the directory for its objects and its log; the file system needs extended
   *     attributes
   */
  @SuppressWarnings("SystemOut") // a skipped test must be visible in the output
  public static Optional<Versitygw> start(Path directory) throws IOException {
    Optional<Path> program =
        Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
            .map(entry -> Path.of(entry, "versitygw"))
            .filter(Files::isExecutable)
            .findFirst();
    if (program.isEmpty()) {
      System.out.println("skipped: versitygw is not on the PATH");
      return Optional.empty();
    }
    Files.createDirectories(directory.resolve("buckets").resolve(LocalS3.BUCKET));
    Path log = directory.resolve("versitygw.log");
    try (UnusedPort port = UnusedPort.reserve()) {
      Versitygw server = launch(program.get(), directory.resolve("buckets"), log, port.number());
      if (server.awaitPort()) {
        return Optional.of(server);
      }
      server.close();
    }
    throw new IOException("versitygw did not start: " + Files.readString(log));
  }

  public String endpoint() {
    return "http://" + HOST + ":" + port;
  }

  /** The configuration of the store below {@code prefix} in its bucket. */
  public ObjectStoreConfig config(String prefix) {
    return LocalS3.config(endpoint(), "s3://" + LocalS3.BUCKET + "/" + prefix);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  private static Versitygw launch(Path program, Path buckets, Path log, int port)
      throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
            program.toString(),
            "--port=" + HOST + ":" + port,
            "--access=" + LocalS3.ACCESS_KEY,
            "--secret=" + LocalS3.SECRET_KEY,
            "--region=" + LocalS3.REGION,
            "--keep-alive",
            "--quiet",
            "posix",
            buckets.toAbsolutePath().toString());
    builder.environment().clear();
    return new Versitygw(
        builder.redirectErrorStream(true).redirectOutput(log.toFile()).start(), port);
  }

  private boolean awaitPort() throws IOException {
    try {
      for (int poll = 0; poll < POLLS_MAX && !process.waitFor(POLL); poll++) {
        if (isListening()) {
          return true;
        }
      }
      return false;
    } catch (InterruptedException _) {
      close();
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("start of versitygw: interrupted");
    }
  }

  private boolean isListening() {
    try (Socket _ = new Socket(InetAddress.ofLiteral(HOST), port)) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
