package io.heliograph.server.mode;

import io.heliograph.base.log.LogEnds;
import io.heliograph.base.log.LogPosition;
import io.heliograph.cluster.LocalStores;
import io.heliograph.cluster.ServerReport;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.Signal;
import io.heliograph.server.storage.ConsumerAgents;
import io.heliograph.server.storage.Storage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The stores' state, for heartbeats. Thread-safe. */
record AgentStores(ConsumerAgents agents, Storage storage) implements LocalStores {

  @Override
  public List<ServerReport.Store> progress() {
    Map<String, Long> sizes = storage.sizesBytes();
    IngestLog log = storage.ingestLog();
    return agents.stores().stream()
        .map(store -> {
          long applied = store.applied().end(0);
          return new ServerReport.Store(
              store.signal(),
              applied,
              store.checkpointed().end(0),
              log.endOffset(0) - Math.max(applied, log.startOffset(0)),
              sizes.getOrDefault(store.signal(), 0L));
        })
        .toList();
  }

  @Override
  public long appliedOffset() {
    return agents.stores().stream().mapToLong(store -> store.applied().end(0)).min().orElse(0);
  }

  @Override
  public Map<String, String> errors() {
    return agents.errors();
  }

  @Override
  public Map<String, String> replaying() {
    return agents.behind();
  }

  /** Documents record incidents and delivered notifications, and rule results are metrics. */
  @Override
  public Set<String> alertingStores() {
    return Set.of(DocumentStore.NAME, Signal.METRICS.label());
  }

  @Override
  public boolean awaitApplied(String store, long endOffset, Duration timeout)
      throws InterruptedException {
    LogEnds ends = new LogEnds(List.of(new LogPosition(0, endOffset)));
    return agents.of(store).awaitApplied(ends, timeout);
  }
}
