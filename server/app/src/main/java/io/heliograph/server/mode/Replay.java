package io.heliograph.server.mode;

import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.server.storage.ConsumerAgents;
import io.heliograph.server.storage.Storage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies a log that no longer grows to stores that serve no queries. */
public final class Replay {

  private static final Logger LOG = LoggerFactory.getLogger(Replay.class);
  private static final Duration STEP = Duration.ofSeconds(10);

  private Replay() {}

  /** Returns once the stores have durably applied the whole log. */
  public static void run(IngestLog log, Storage storage, List<LogConsumer> stores)
      throws IOException, InterruptedException {
    try (ConsumerAgents agents =
        ConsumerAgents.startWithoutRetries(log, stores, Mode.setAside(storage), System::nanoTime)) {
      while (!agents.flush(STEP)) {
        if (!agents.errors().isEmpty()) {
          throw new IOException("cannot replay the ingest log: " + agents.errors());
        }
        long applied =
            agents.stores().stream().mapToLong(store -> store.applied().end(0)).min().orElse(0);
        LOG.atInfo().addKeyValue("frames_left", log.endOffset(0) - applied).log("replaying");
      }
    }
  }
}
