package io.heliograph.bench.ingest;

import io.heliograph.bench.data.RequestFile;
import io.heliograph.bench.data.Traffic;
import io.heliograph.bench.load.HttpTarget;
import io.heliograph.bench.load.LoadGenerator;
import io.heliograph.bench.load.LoadOptions;
import io.heliograph.bench.load.LoadReport;
import io.heliograph.bench.process.CpuTime;
import io.heliograph.bench.process.DirectoryTree;
import io.heliograph.bench.process.MeasuredProcess;
import io.heliograph.bench.process.Ports;
import io.heliograph.bench.result.Figure;
import io.heliograph.kafkabrokers.ReservedPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;

/** Sends the same bytes to a peer, as fast as it acknowledges them. Confined to one thread. */
final class PeerBench {

  private final Path work;
  private final IngestOptions options;

  PeerBench(Path work, IngestOptions options) {
    this.work = work;
    this.options = options;
  }

  /** Adds the peer's figures, or a note that it is not installed. */
  void measure(PeerProgram peer, RequestFile file, List<Figure> figures, List<String> notes)
      throws IOException, InterruptedException {
    if (isSkipped(peer, notes)) {
      return;
    }
    int port = ReservedPorts.next();
    try (MeasuredProcess process = start(peer, port);
        HttpTarget target = new HttpTarget(Map.of(file.signal(), peer.address(port)))) {
      Ports.awaitOk(process, port, peer.readyPath());
      CpuTime before = process.cpuTime();
      LoadReport report = LoadGenerator.run(file, target, LoadOptions.once(options.senders()));
      TimeUnit.NANOSECONDS.sleep(options.settle().toNanos());
      IngestFigures ingestFigures = new IngestFigures(peer.title(), figures);
      ingestFigures.rates(report);
      ingestFigures.cpu(process.cpuTime().minus(before), report.items());
      ingestFigures.acks(report, "highest rate");
      ingestFigures.memory(process.peakResidentMegabytes());
      if (peer == PeerProgram.PROMETHEUS) {
        new Dashboard("http://127.0.0.1:" + port + "/api/v1").measure(peer.title(), file, figures);
      }
      process.stop();
      ingestFigures.disk(DirectoryTree.sizeBytes(dataOf(peer)), report.items(), file.signal());
    }
  }

  /**
   * Returns the CPU time per item in microseconds, after a first pass that creates the peer's
   * series and streams. Returns empty and adds a note if the peer is not installed.
   *
   * @param minDuration the minimum measurement time; only whole passes are sent
   */
  OptionalDouble warmItemMicros(
      PeerProgram peer, Traffic traffic, Duration minDuration, List<String> notes)
      throws IOException, InterruptedException {
    if (isSkipped(peer, notes)) {
      return OptionalDouble.empty();
    }
    int port = ReservedPorts.next();
    try (MeasuredProcess process = start(peer, port);
        HttpTarget target = new HttpTarget(Map.of(traffic.signal(), peer.address(port)))) {
      Ports.awaitOk(process, port, peer.readyPath());
      LoadOptions pass = LoadOptions.once(options.senders());
      var _ = LoadGenerator.run(traffic.next(), target, pass);
      TimeUnit.NANOSECONDS.sleep(options.settle().toNanos());
      CpuTime before = process.cpuTime();
      long startNanos = System.nanoTime();
      long items = 0;
      do {
        items += LoadGenerator.run(traffic.next(), target, pass).items();
      } while (System.nanoTime() - startNanos < minDuration.toNanos());
      TimeUnit.NANOSECONDS.sleep(options.settle().toNanos());
      return OptionalDouble.of(process.cpuTime().minus(before).nanos() / 1e3 / items);
    }
  }

  private static boolean isSkipped(PeerProgram peer, List<String> notes) {
    if (peer.isInstalled()) {
      return false;
    }
    System.err.println("skipped: no " + peer.program());
    notes.add("skipped: no " + peer.program());
    return true;
  }

  private MeasuredProcess start(PeerProgram peer, int port) throws IOException {
    System.err.println("ingest: the same into " + peer.program());
    return peer.start(work.resolve(peer.program()), port);
  }

  private Path dataOf(PeerProgram peer) {
    return PeerProgram.data(work.resolve(peer.program()));
  }
}
