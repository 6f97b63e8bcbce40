package io.heliograph.server.storage;

import static java.util.Map.entry;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The storage operation in progress when the process is killed, derived from thread stacks. */
enum KillStage {
  START,
  APPEND,
  PAGE_CUT,
  COMMIT,
  SEAL,
  MERGE,
  RETENTION;

  static final String PACKAGE = "io.heliograph.";

  static final Map<String, KillStage> BY_METHOD =
      Map.ofEntries(
          entry("server.storage.StorageLife.recover", START),
          entry("ingestlog.file.LogWriter.add", APPEND),
          entry("storage.engine.stripe.Stripe.cut", PAGE_CUT),
          entry("storage.engine.stripe.Stripe.flushSome", PAGE_CUT),
          entry("storage.partition.LivePartition.commit", COMMIT),
          entry("metricstore.state.BlockCatalog.commit", COMMIT),
          entry("storage.partition.maintenance.PartitionSealer.seal", SEAL),
          entry("metricstore.state.Compactor.seal", SEAL),
          entry("storage.index.PageIndexWriter.mergeAll", MERGE),
          entry("metricstore.compaction.IncrementMerge.run", MERGE),
          entry("metricstore.compaction.SealedMerge.run", MERGE),
          entry("ingestlog.file.chain.SegmentChain.truncateBefore", RETENTION),
          entry("storage.engine.stripe.Stripe.drop", RETENTION),
          entry("storage.partition.PartitionFiles.drop", RETENTION),
          entry("metricstore.state.ExpiredBlocks.delete", RETENTION));

  /** The current activity of this process's threads. */
  static Set<KillStage> now() {
    Set<KillStage> stages = EnumSet.noneOf(KillStage.class);
    for (StackTraceElement[] stack : Thread.getAllStackTraces().values()) {
      Arrays.stream(stack)
          .filter(frame -> frame.getClassName().startsWith(PACKAGE))
          .map(frame -> BY_METHOD.get(method(frame)))
          .filter(Objects::nonNull)
          .forEach(stages::add);
    }
    return stages;
  }

  private static String method(StackTraceElement frame) {
    return frame.getClassName().substring(PACKAGE.length()) + "." + frame.getMethodName();
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
