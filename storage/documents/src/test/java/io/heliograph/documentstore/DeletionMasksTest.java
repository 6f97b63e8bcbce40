package io.heliograph.documentstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.consumer.RowDeletion;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class DeletionMasksTest {

  private static final String TENANT = FedStore.TENANT;
  private static final DocumentKey QUOTING = FedStore.dashboard("quoting");
  private static final DocumentKey OTHER = FedStore.dashboard("other");

  private final FedStore fed =
      new FedStore(FaultFileSystem.create().path("/documents"), DeletionMasksTest::masking);
  private final DeletionMasks masks = fed.store.deletions();

  @AfterEach
  void close() {
    fed.close();
  }

  /** Masks the word of a deletion, and rejects other filters. */
  private static DocumentFilter masking(RowDeletion deletion) {
    if (!(deletion.filter() instanceof Filter.Word word)) {
      throw new IllegalArgumentException("filter (expected: a word)");
    }
    return new DocumentFilter() {
      @Override
      public boolean appliesTo(DocumentKey key) {
        return true;
      }

      @Override
      public String filter(String tenant, Document document) {
        return document.json().replace(word.word(), "*");
      }
    };
  }

  private CompletableFuture<Boolean> delete(Filter filter) {
    UUID request = new UUID(1, 1);
    CompletableFuture<Boolean> outcome = masks.outcomes().await(request);
    byte[] payload = new RowDeletion(Signal.LOGS, filter, 0, Long.MAX_VALUE).toPayload();
    fed.apply(
        new IngestFrame(
            FrameKind.DELETION, TENANT, 1, RowDeletion.FORMAT, payload, 0, payload.length, request),
        2);
    return outcome;
  }

  private String reapplied(DocumentKey key, String json) {
    return masks.reapply(TENANT, fed.store.newest(TENANT, key).orElseThrow(), json);
  }

  @Test
  void deletedText_leavesADocument_andItsWriterCannotBringItBack() {
    fed.put(QUOTING, 0, "[\"kim\"]");
    fed.put(OTHER, 0, "[\"lee\"]");
    List<String> notified = new ArrayList<>();
    masks.listen(notified::add);

    assertThat(delete(new Filter.Word(Field.intrinsic("body"), "kim"))).isCompleted();

    assertThat(fed.json(QUOTING)).isEqualTo("[\"*\"]");
    assertThat(reapplied(QUOTING, "[\"kim\", 2]")).isEqualTo("[\"*\", 2]");
    assertThat(reapplied(OTHER, "[\"kim\"]")).as("a later quotation").isEqualTo("[\"kim\"]");
    assertThat(notified).containsExactly(TENANT);
  }

  @Test
  void malformedDeletion_changesNothing_andItsCallerDoesNotWait() {
    fed.put(QUOTING, 0, "[\"kim\"]");

    assertThat(delete(Filter.ALL)).isCompleted();

    assertThat(fed.json(QUOTING)).isEqualTo("[\"kim\"]");
  }
}
