package io.heliograph.documentstore;

import io.heliograph.base.file.DiskSpace;
import io.heliograph.base.log.LogPosition;
import io.heliograph.consumer.RowDeletion;
import io.heliograph.ingestlog.IngestFrame;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A store to which the test applies frames directly. Confined to one thread. */
final class FedStore implements AutoCloseable {

  static final String TENANT = "default";

  final DocumentStore store;
  private long nextOffset;
  private long unixNanos = 1_000_000_000_000_000_000L;

  FedStore(Path directory) {
    this(directory, _ -> DocumentFilter.NONE);
  }

  FedStore(Path directory, Function<RowDeletion, DocumentFilter> deletions) {
    store =
        DocumentStore.open(directory, () -> 0, DiskSpace.UNLIMITED, DocumentFilter.NONE, deletions);
    nextOffset = store.consumer().passedOffset(0);
  }

  static DocumentKey dashboard(String name) {
    return new DocumentKey("dashboard", name, "");
  }

  ChangeResult put(DocumentKey key, long baseVersion, String json) {
    return change(new DocumentChange(key, baseVersion, "ann", json), UUID.randomUUID());
  }

  ChangeResult delete(DocumentKey key, long baseVersion) {
    return change(new DocumentChange(key, baseVersion, "bob", null), UUID.randomUUID());
  }

  ChangeResult change(DocumentChange change, UUID requestId) {
    return change(TENANT, change, requestId);
  }

  ChangeResult change(String tenant, DocumentChange change, UUID requestId) {
    CompletableFuture<ChangeResult> verdict = store.outcomes().await(requestId);
    apply(change.toFrame(tenant, unixNanos++, requestId), nextOffset);
    return verdict.join();
  }

  void apply(IngestFrame frame, long offset) {
    store.consumer().apply(frame, new LogPosition(0, offset));
    nextOffset = offset + 1;
  }

  void commit() {
    store.consumer().checkpoint(0, nextOffset);
  }

  /** The newest JSON; null if there is no document. */
  @Nullable String json(DocumentKey key) {
    return store
        .newest(TENANT, key)
        .filter(newest -> !newest.isDeleted())
        .flatMap(newest -> store.read(TENANT, key, newest.version()))
        .map(Document::json)
        .orElse(null);
  }

  List<Long> versions(DocumentKey key) {
    return store.versions(TENANT, key).stream().map(DocumentVersion::version).toList();
  }

  @Override
  public void close() {
    store.close();
  }
}
