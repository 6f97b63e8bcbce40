package io.heliograph.bench.lanes;

import io.heliograph.bench.data.Requests;
import io.heliograph.bench.process.ServerCommandLine;
import io.heliograph.bench.server.ServerUnderTest;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.ingestlog.file.FileIngestLogConfig;
import io.heliograph.storage.UnixNanos;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * The directory of a stopped server whose spans are in the ingest log but not yet in the store.
 *
 * @param directory the directory, in the layout of {@link ServerUnderTest}
 * @param lanes the lane count set at the start of the log
 */
record SpanBacklog(Path directory, int lanes, long spans) {

  /** The maximum number of in-flight appends. */
  private static final int IN_FLIGHT = 256;

  /** Runs a server to initialize the directory, then appends the requests to its log. */
  static SpanBacklog write(ServerCommandLine command, Path directory, int lanes, Requests requests)
      throws IOException, InterruptedException {
    long spans = IntStream.range(0, requests.size()).mapToLong(requests::items).sum();
    SpanBacklog backlog = new SpanBacklog(directory, lanes, spans);
    try (ServerUnderTest server = backlog.start(command)) {
      server.settle(Signal.TRACES);
      server.process().stop();
    }
    try (IngestLog log = backlog.openLog()) {
      Queue<CompletableFuture<AppendResult>> appends = new ArrayDeque<>();
      for (int index = 0; index < requests.size(); index++) {
        appends.add(log.append(frame(requests.request(index))));
        if (appends.size() > IN_FLIGHT) {
          requireAppended(appends.remove());
        }
      }
      appends.forEach(SpanBacklog::requireAppended);
    }
    return backlog;
  }

  private static IngestFrame frame(byte[] request) {
    long now = UnixNanos.of(Instant.now());
    return new IngestFrame(
        Signal.TRACES, "default", now, IngestFrame.VALID_OTLP_PROTOBUF, request, 0, request.length);
  }

  private static void requireAppended(CompletableFuture<AppendResult> result) {
    if (result.join() instanceof AppendResult.Rejected rejected) {
      throw new IllegalStateException("append was rejected: " + rejected);
    }
  }

  /** Opens the ingest log, which the caller must close. */
  IngestLog openLog() {
    return FileIngestLog.open(
        FileIngestLogConfig.DEFAULT,
        directory.resolve("data/ingest-log"),
        0,
        new SecureRandom(),
        System::nanoTime);
  }

  /** Starts a server on the directory, which consumes the backlog. */
  ServerUnderTest start(ServerCommandLine command) throws IOException, InterruptedException {
    List<String> settings = new ArrayList<>(ServerUnderTest.LONG_TIMEOUTS);
    settings.add("--set=ingest-log.lanes=" + lanes);
    return ServerUnderTest.start(command, directory, settings);
  }
}
