package io.heliograph.bench.kafka;

import io.heliograph.kafkabrokers.LocalBrokers;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** The program of the brokers' process. It ends with its standard input, so with the driver. */
final class BrokersMain {

  private BrokersMain() {}

  /** Takes the directory of the data, and the file that gets the addresses when they serve. */
  public static void main(String[] arguments) throws IOException {
    try (LocalBrokers brokers = LocalBrokers.start(Path.of(arguments[0]), Brokers.COUNT)) {
      Path written = Files.write(Path.of(arguments[1] + ".new"), brokers.addresses());
      Files.move(written, Path.of(arguments[1]), StandardCopyOption.ATOMIC_MOVE);
      System.in.transferTo(OutputStream.nullOutputStream());
    }
  }
}
