package io.heliograph.query;

import com.google.protobuf.Message;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logindex.LogIndexConfig;
import io.heliograph.tracestore.TraceStoreConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Two query services on one log. The first applies each frame immediately, and keeps its rows in
 * memory or in large pages. The second applies frames on request, and writes small pages. Confined
 * to the test's thread.
 */
final class TwoServers implements AutoCloseable {

  private static final int SMALL_PAGE_ROWS = 7;

  final QueryFixture ahead;
  final QueryFixture behind;

  private final Queue<Consumer<QueryFixture>> held = new ArrayDeque<>();

  /**
   * @param timeout how long the second server waits for frames
   */
  TwoServers(Path directory, Duration timeout) throws IOException {
    ahead = new QueryFixture(Files.createDirectory(directory.resolve("ahead")));
    TraceStoreConfig traces = TraceStoreConfig.DEFAULT;
    behind =
        new QueryFixture(
            Files.createDirectory(directory.resolve("behind")),
            new QueryFixture.Setup(
                new TraceStoreConfig(traces.quietTime(), SMALL_PAGE_ROWS, traces.pages()),
                new LogIndexConfig(SMALL_PAGE_ROWS, LogIndexConfig.DEFAULT.pages()),
                timeout));
    behind.server.isCaughtUp = false;
  }

  void append(Signal signal, Message request) {
    both(server -> server.send(signal, QueryFixture.TENANT, request));
  }

  /** The log's offsets jump, as they do when data joins a new topic. */
  void skipTo(long offset) {
    both(server -> server.skipTo(offset));
  }

  private void both(Consumer<QueryFixture> step) {
    step.accept(ahead);
    ahead.tick();
    held.add(step);
  }

  /** Lets the second server catch up and write its pages. */
  void catchUp() {
    while (!held.isEmpty()) {
      held.remove().accept(behind);
    }
    behind.checkpoint();
    behind.tick();
  }

  @Override
  public void close() {
    behind.close();
    ahead.close();
  }
}
