package io.heliograph.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.fs.FileOperation;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** Counts the storage stages reached, to verify a crash test's coverage. Thread-safe. */
final class Stages {

  /** A stage that can be observed on the disk. */
  private enum Stage {
    LOG_SEGMENT_DROPPED,
    PARTITION_DROPPED,
    PARTITION_SEALED,
    INDEX_COMMITTED,
    INDEX_FILE_MERGED_AWAY,
    MANIFEST_PUBLISHED,
    BLOCK_MERGED_AWAY
  }

  private final Map<Stage, Long> counts = new ConcurrentSkipListMap<>();

  /** Called for every disk operation. */
  void note(FileOperation operation) {
    String path = operation.path();
    switch (operation.kind()) {
      case DELETE -> noteDeletion(path);
      case MOVE -> noteMove(path);
      default -> {}
    }
  }

  private void noteDeletion(String path) {
    if (path.startsWith("/data/ingest-log")) {
      count(Stage.LOG_SEGMENT_DROPPED);
    } else if (path.contains(".dropped/")) {
      count(Stage.PARTITION_DROPPED);
    } else if (path.endsWith(".block")) {
      count(Stage.BLOCK_MERGED_AWAY);
    } else if (path.contains("/index/_")) {
      count(Stage.INDEX_FILE_MERGED_AWAY);
    }
  }

  private void noteMove(String path) {
    if (path.contains("/index/pending_segments")) {
      count(Stage.INDEX_COMMITTED);
    } else if (path.startsWith("/data/metrics/manifest")) {
      count(Stage.MANIFEST_PUBLISHED);
    } else if (path.endsWith("/manifest.json.tmp")) {
      count(Stage.PARTITION_SEALED);
    }
  }

  private void count(Stage stage) {
    counts.merge(stage, 1L, Long::sum);
  }

  void requireAll() {
    assertThat(counts).containsOnlyKeys(Stage.values());
  }

  @Override
  public String toString() {
    return counts.toString();
  }
}
