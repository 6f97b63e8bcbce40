package io.heliograph.server.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.log.LogPosition;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.process.StateMemory;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import java.nio.file.Path;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DocumentMemoryTest {
  private static final String LARGE = "{\"text\":\"" + "x".repeat(100_000) + "\"}";

  private final MemoryBudget budget = new MemoryBudget(1 << 30);
  private DocumentStore store;
  private DocumentMemory memory;
  private long offset;

  @BeforeEach
  void open(@TempDir Path directory) {
    store = DocumentStore.open(directory, () -> 0);
    memory = new DocumentMemory(store, new StateMemory(budget, 1_000_000));
  }

  @AfterEach
  void close() {
    memory.close();
    store.close();
    assertThat(budget.usedBytes()).isZero();
  }

  private void change(String tenant, String kind, String name, long base, @Nullable String json) {
    DocumentChange change = new DocumentChange(new DocumentKey(kind, name, ""), base, "", json);
    memory.admit(tenant, change);
    store
        .consumer()
        .apply(change.toFrame(tenant, 1, UUID.randomUUID()), new LogPosition(0, offset++));
  }

  @Test
  void partBeyondItsShare_canStillAddSmallDocuments() {
    change("a", "incident", "large", 0, LARGE);
    change("b", "incident", "large", 0, LARGE.substring(0, 50_000) + "\"}");

    assertThat(memory.incidentRoomBytes("a")).isZero();
    change("a", "incident", "anomaly", 0, "{}");
  }

  @Test
  void fullPart_rejectsOnlyItsOwnGrowth_untilADocumentIsDeleted() {
    change("a", "incident", "first", 0, LARGE);
    memory.count("a");
    assertThat(budget.usedBytes()).isGreaterThan(LARGE.length());

    assertThatThrownBy(() -> change("a", "incident", "second", 0, LARGE))
        .hasMessageContaining("RESOURCE_EXHAUSTED");
    change("a", "incident", "first", 1, LARGE.replace('x', 'y'));
    change("a", "alert-silence", "quiet", 0, "{}");
    change("b", "incident", "first", 0, "{}");

    change("a", "incident", "first", 2, null);
    memory.count("a");
    change("a", "incident", "second", 0, LARGE);
  }
}
