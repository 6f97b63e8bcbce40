package io.heliograph.objectstore.cache;

import io.heliograph.base.file.ReadableFile;
import io.heliograph.objectstore.ThrottledObjectStore;
import io.heliograph.storage.remote.RemoteObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Measures the share of the network's speed at which one thread searches objects, one after the
 * other, from a cold cache. Arguments: MB/s, latency in ms, MiB of all objects, then the MiB of an
 * object for each run.
 */
public final class ScanSpeed {

  private ScanSpeed() {}

  @SuppressWarnings("SystemOut") // a command's result
  public static void main(String[] arguments) throws IOException {
    long bytesPerSecond = Long.parseLong(arguments[0]) * 1_000_000;
    Duration latency = Duration.ofMillis(Long.parseLong(arguments[1]));
    long totalBytes = Long.parseLong(arguments[2]) << 20;
    for (String mebibytes : List.of(arguments).subList(3, arguments.length)) {
      long objectBytes = Long.parseLong(mebibytes) << 20;
      for (Search search :
          List.of(
              new Search(objectBytes, 200_000, true),
              new Search(objectBytes, 200_000, false),
              new Search(objectBytes, 1_000_000, true))) {
        var network = new ThrottledObjectStore(new PatternObjects(), latency, bytesPerSecond);
        double share = share(network, search, totalBytes / objectBytes);
        System.out.printf(
            "%s: %.0f %%, %d requests%n", search, 100 * share, network.requests().reads());
      }
    }
  }

  private static double share(ThrottledObjectStore network, Search search, long objects)
      throws IOException {
    Path directory = Files.createTempDirectory("scan-speed");
    try (BlockCache cache = BlockCache.open(network, directory, 1L << 30)) {
      byte[] target = new byte[search.pageBytes()];
      long start = System.nanoTime();
      for (long object = 0; object < objects; object++) {
        ReadableFile file =
            cache.open(new RemoteObject("o" + object, search.sizeBytes()), directory);
        search.pages().stream()
            .flatMap(List::stream)
            .forEach(read -> file.read(read.start(), target, 0, read.sizeBytes()));
      }
      Duration taken = Duration.ofNanos(System.nanoTime() - start);
      return network.shareOfSpeed(objects * search.pages().size() * search.pageBytes(), taken);
    } finally {
      Files.delete(directory);
    }
  }
}
