package io.heliograph.bench.growth;

import io.heliograph.bench.data.History;
import io.heliograph.bench.data.RequestItemCount;
import io.heliograph.bench.load.GrpcTarget;
import io.heliograph.bench.load.LoadGenerator;
import io.heliograph.bench.load.LoadOptions;
import io.heliograph.bench.process.CpuTime;
import io.heliograph.bench.process.DirectoryTree;
import io.heliograph.bench.process.PageCache;
import io.heliograph.bench.process.ServerCommandLine;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.server.ServerUnderTest;
import io.heliograph.client.HeliographClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * One signal's store, filled in stages and measured after each stage. Confined to one thread.
 *
 * <p>A process's peak RSS would include all earlier stages, and files that a process has mapped
 * cannot be evicted from the page cache. Each stage therefore starts a new server process, and
 * stops it before the cold start is measured. Each stage pays for JIT compilation again, so that
 * CPU time is also reported separately.
 */
final class GrowingStore {

  private static final int CONNECTIONS = 2;
  private static final int SENDERS = 8;

  /** Disk space for the ingest log and the server's free-space reserve. */
  private static final long RESERVED_BYTES = 4L << 30;

  private static final double NANOS_PER_MICRO = 1e3;
  private static final double NANOS_PER_MILLI = 1e6;
  private static final double NANOS_PER_SECOND = 1e9;

  private final ServerCommandLine server;
  private final History history;
  private final Path directory;
  private final int reads;
  private int requests;
  private long items;
  private double bytesPerItem;

  /**
   * @param history the requests that fill the store
   * @param directory an existing directory for the server
   * @param reads the number of reads of each kind
   * @param bytesPerItem the estimated disk space per item, used until it is measured
   */
  GrowingStore(
      ServerCommandLine server, History history, Path directory, int reads, double bytesPerItem) {
    this.server = server;
    this.history = history;
    this.directory = directory;
    this.reads = reads;
    this.bytesPerItem = bytesPerItem;
  }

  /** Returns whether there is enough disk space. A partition may exist twice while being sealed. */
  boolean hasRoomFor(RequestItemCount size) throws IOException {
    double needed = RESERVED_BYTES + 2 * bytesPerItem * (size.items() - items);
    return Files.getFileStore(directory).getUsableSpace() > needed;
  }

  /** Grows the store to the given size, then measures it. */
  void growTo(RequestItemCount size, List<Figure> figures)
      throws IOException, InterruptedException {
    String subject = size.toString();
    Path files;
    try (ServerUnderTest running = ServerUnderTest.start(server, directory)) {
      fill(running, size, figures);
      try (HeliographClient client = running.client()) {
        new GrowthReads(history.first(requests), reads, subject, figures)
            .all(client, running.process(), items);
      }
      double peak = running.process().peakResidentMegabytes();
      double anonymous = running.process().anonymousMegabytes();
      figures.add(Figure.of(subject, "peak RSS, with mapped files", peak, "MB"));
      figures.add(Figure.of(subject, "RSS without files", anonymous, "MB"));
      running.process().stop();
      files = running.store(history.signal());
    }
    bytesPerItem = (double) DirectoryTree.sizeBytes(files) / items;
    figures.add(Figure.of(subject, "disk per item", bytesPerItem, "B"));
    if (PageCache.evict(files)) {
      startCold(subject, figures);
    }
  }

  private void fill(ServerUnderTest running, RequestItemCount size, List<Figure> figures)
      throws IOException, InterruptedException {
    CpuTime before = running.process().cpuTime();
    CpuTime compilingBefore = running.process().threadTimes().compiling();
    long startNanos = System.nanoTime();
    long itemsBefore = items;
    try (GrpcTarget target = running.grpcTarget(CONNECTIONS)) {
      while (items < size.items()) {
        var part = history.part(requests, size.items() - items);
        items += LoadGenerator.run(part, target, LoadOptions.once(SENDERS)).items();
        requests += part.size();
        running.settle(history.signal());
        System.err.printf("growth: %,d items%n", items);
      }
    }
    double seconds = (System.nanoTime() - startNanos) / NANOS_PER_SECOND;
    double cpuMicros = running.process().cpuTime().minus(before).nanos() / NANOS_PER_MICRO;
    CpuTime compiling = running.process().threadTimes().compiling().minus(compilingBefore);
    String subject = size.toString();
    long added = items - itemsBefore;
    figures.add(Figure.of(subject, "added since the previous size", (double) added, "items"));
    figures.add(Figure.of(subject, "found and durable", added / seconds, "items/s"));
    figures.add(Figure.of(subject, "CPU per item", cpuMicros / added, "µs"));
    figures.add(
        Figure.of(
            subject,
            "of that, the JVM's compiling",
            compiling.nanos() / NANOS_PER_MICRO / added,
            "µs"));
  }

  private void startCold(String subject, List<Figure> figures)
      throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    try (ServerUnderTest running = ServerUnderTest.start(server, directory);
        HeliographClient client = running.client()) {
      double readyMillis = (System.nanoTime() - startNanos) / NANOS_PER_MILLI;
      figures.add(Figure.of(subject, "start to ready, cold", readyMillis, "ms"));
      new GrowthReads(history.first(requests), reads, subject, figures).cold(client);
    }
  }
}
