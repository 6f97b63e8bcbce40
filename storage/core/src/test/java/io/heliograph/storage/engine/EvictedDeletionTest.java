package io.heliograph.storage.engine;

import static io.heliograph.storage.engine.EvictedStore.TENANT;
import static io.heliograph.storage.engine.EvictedStore.having;
import static io.heliograph.storage.engine.EvictedStore.sent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.FileLinks;
import io.heliograph.storage.engine.deletion.DeletedRows;
import io.heliograph.storage.remote.MemoryObjects;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class EvictedDeletionTest {

  private final FaultFileSystem files = FaultFileSystem.create();
  private final MemoryObjects objects = new MemoryObjects(files.path("/scratch"));

  private EvictedStore open(String name) {
    return new EvictedStore(files.path("/" + name), objects);
  }

  private static List<TextStore.Row> without(TextDeletion... deletions) {
    return sent().stream()
        .filter(row -> Arrays.stream(deletions).noneMatch(deletion -> deletion.deletes(row.text())))
        .toList();
  }

  @Test
  void partitionThatCannotMatch_isSkippedWithoutARequest() throws IOException {
    try (EvictedStore store = open("store").fill().evictAll()) {
      CompletableFuture<DeletedRows> outcome =
          store.texts.delete(TENANT, new TextDeletion(0, having("nobody's")));
      store.settle();
      assertThat(outcome).isCompletedWithValue(new DeletedRows(0, List.of()));
      assertThat(objects.reads()).isZero();
    }
  }

  @Test
  void objectStoreUnavailable_callerGetsAnError_andItIsRetriedLater() throws IOException {
    TextDeletion first = new TextDeletion(0);
    TextDeletion second = new TextDeletion(1);
    try (EvictedStore store = open("store").fill().evictAll()) {
      objects.unavailableWhen(() -> true);
      CompletableFuture<DeletedRows> outcome = store.texts.delete(TENANT, first);
      store.settle();
      assertThatThrownBy(() -> outcome.getNow(null)).hasMessageContaining("can't be read: away");

      // A later deletion overtakes it, so the resulting partition matches no other server's.
      objects.unavailableWhen(() -> false);
      CompletableFuture<DeletedRows> later = store.texts.delete(TENANT, second);
      store.settle();
      assertThat(later).isCompleted();
      assertThat(store.texts.all(TENANT)).containsExactlyInAnyOrderElementsOf(without(second));
      assertThat(store.units.sealed()).isEmpty();

      store.texts.workWhenIdle();
      store.settle();
      assertThat(store.texts.finishedDeletions).isEqualTo(2);
      assertThat(store.texts.all(TENANT))
          .containsExactlyInAnyOrderElementsOf(without(first, second));
      assertThat(store.units.sealed())
          .hasSize(EvictedStore.PARTITIONS)
          .allMatch(unit -> unit.remote().isEmpty());
      assertThat(FileLinks.children(files.path("/store/" + TENANT)))
          .hasSize(EvictedStore.PARTITIONS);
    }
  }

  @Test
  void objectGone_othersLoseTheirRows_andALaterRevisionEndsIt() throws IOException {
    TextDeletion deletion = new TextDeletion(0);
    try (EvictedStore store = open("store").fill().evictAll();
        EvictedStore other = open("other").fill()) {
      objects.delete(store.unit(0).remote().orElseThrow());
      CompletableFuture<DeletedRows> outcome = store.texts.delete(TENANT, deletion);
      var _ = other.texts.delete(TENANT, deletion);
      store.settle();
      other.settle();
      assertThatThrownBy(() -> outcome.getNow(null)).hasMessageContaining("can't be read: gone");
      assertThat(store.unit(1).items()).isEqualTo(other.unit(1).items());
      assertThat(store.texts.finishedDeletions).isZero();

      assertThat(store.evict(store.unit(0), objects.upload(other.units, other.unit(0)))).isTrue();
      store.settle();
      assertThat(store.texts.finishedDeletions).isOne();
      assertThat(store.texts.all(TENANT)).containsExactlyInAnyOrderElementsOf(without(deletion));
    }
  }

  @Test
  void corruptObject_isNotRewritten() throws IOException {
    try (EvictedStore store = open("store").fill().evictAll()) {
      RemoteObject object = store.unit(0).remote().orElseThrow();
      objects.flipBit(object, 8 * (int) object.sizeBytes() - 1);
      CompletableFuture<DeletedRows> outcome = store.texts.delete(TENANT, new TextDeletion(0));
      store.settle();
      assertThatThrownBy(() -> outcome.getNow(null)).hasMessageContaining("crc32c of pages");
      assertThat(store.unit(0).remote()).contains(object);
    }
  }

  @Test
  void consumer_neverWaitsForARead() throws Exception {
    try (EvictedStore store = open("store").fill().evictAll()) {
      CompletableFuture<Void> requested = new CompletableFuture<>();
      CompletableFuture<Boolean> answer = new CompletableFuture<>();
      objects.unavailableWhen(() -> requested.complete(null) && answer.join());
      CompletableFuture<DeletedRows> outcome = store.texts.delete(TENANT, new TextDeletion(0));
      store.texts.store.work();
      Thread maintenance = Thread.ofPlatform().daemon().start(store.texts::runMaintenance);
      requested.join();

      store.texts.store.work();
      store.texts.store.rollBack();

      answer.complete(false);
      maintenance.join();
      assertThat(outcome).isCompletedExceptionally();
      assertThat(store.texts.all(TENANT)).containsExactlyInAnyOrderElementsOf(sent());
      assertThat(FileLinks.children(files.path("/store/" + TENANT)))
          .hasSize(EvictedStore.PARTITIONS);
    }
  }
}
