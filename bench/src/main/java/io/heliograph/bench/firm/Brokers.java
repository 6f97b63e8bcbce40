package io.heliograph.bench.firm;

import io.heliograph.bench.process.DirectoryTree;
import io.heliograph.bench.process.MeasuredProcess;
import io.heliograph.bench.process.Ports;
import io.heliograph.kafkabrokers.LocalBrokers;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** Three brokers and their controller in one process, on loopback. Confined to one thread. */
final class Brokers implements AutoCloseable {

  private static final int COUNT = 3;

  private final MeasuredProcess process;
  private final Path data;
  private final List<String> addresses;

  private Brokers(MeasuredProcess process, Path data, List<String> addresses) {
    this.process = process;
    this.data = data;
    this.addresses = List.copyOf(addresses);
  }

  /** Starts the brokers in an empty directory and waits until they are ready. */
  static Brokers start(Path directory) throws IOException, InterruptedException {
    Path data = directory.resolve("data");
    Path addresses = directory.resolve("addresses");
    MeasuredProcess process =
        MeasuredProcess.start(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xms1g",
                "-Xmx1g",
                "-cp",
                System.getProperty("java.class.path"),
                Brokers.class.getName(),
                data.toString(),
                addresses.toString()),
            directory.resolve("brokers.out"));
    try {
      Ports.awaitFile(process, addresses);
      return new Brokers(process, data, Files.readAllLines(addresses));
    } catch (IOException | InterruptedException | RuntimeException e) {
      process.close();
      throw e;
    }
  }

  /** Returns each broker's HOST:PORT. */
  List<String> addresses() {
    return addresses;
  }

  /** Stops the brokers and deletes their data. */
  @Override
  public void close() throws IOException {
    process.close();
    DirectoryTree.delete(data);
  }

  /**
   * The entry point of the broker process. It exits when standard input closes, so it does not
   * outlive the driver.
   *
   * <p>The arguments are the data directory, and the file to write the addresses to once the
   * brokers are ready.
   */
  public static void main(String[] arguments) throws IOException {
    try (LocalBrokers brokers = LocalBrokers.start(Path.of(arguments[0]), COUNT)) {
      Path written = Files.write(Path.of(arguments[1] + ".new"), brokers.addresses());
      Files.move(written, Path.of(arguments[1]), StandardCopyOption.ATOMIC_MOVE);
      System.in.transferTo(OutputStream.nullOutputStream());
    }
  }
}
