package io.heliograph.server.shard;

import io.heliograph.documentstore.ChangeResult;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.documentstore.DocumentVersion;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.storage.file.CorruptFileException;
import io.heliograph.storage.shard.ShardMap;
import io.heliograph.storage.shard.ShardMapJson;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The shard map in this server's document store. Thread-safe. */
final class StoredShardMap implements Supplier<ShardMap> {

  private static final Logger LOG = LoggerFactory.getLogger(StoredShardMap.class);
  private static final DocumentKey KEY = new DocumentKey("shard-map", "current", "");

  private final DocumentStore documents;
  private final AtomicReference<Parsed> parsed =
      new AtomicReference<>(new Parsed(0, ShardMap.SINGLE, ""));

  /**
   * @param map the last readable map
   * @param error why this version of the document cannot be read; empty if it can
   */
  private record Parsed(long version, ShardMap map, String error) {}

  StoredShardMap(DocumentStore documents) {
    this.documents = documents;
  }

  /** The newest map that the store has applied and that this server can read. */
  @Override
  public ShardMap get() {
    return newest().map();
  }

  /** Why the newest map cannot be read; empty if it can. */
  Optional<String> failure() {
    return Optional.of(newest().error()).filter(error -> !error.isEmpty());
  }

  private Parsed newest() {
    long version = documents.newest(ShardMap.TENANT, KEY).map(DocumentVersion::version).orElse(0L);
    Parsed cached = parsed.get();
    if (version <= cached.version()) {
      return cached;
    }
    return parsed.accumulateAndGet(
        parse(version, cached.map()), (old, next) -> next.version() > old.version() ? next : old);
  }

  private Parsed parse(long version, ShardMap previous) {
    try {
      ShardMap map =
          documents
              .read(ShardMap.TENANT, KEY, version)
              .map(document -> ShardMapJson.read(version, document.json()))
              .orElse(previous);
      return new Parsed(version, map, "");
    } catch (IllegalArgumentException | CorruptFileException e) {
      String error = "cannot read version " + version + " of the shard map: " + e.getMessage();
      LOG.atError().addKeyValue("why", error).log("keeping the previous shard map");
      return new Parsed(version, previous, error);
    }
  }

  /**
   * Writes a map by compare-and-set.
   *
   * @param next its version is that of the map on which it is based
   */
  static ChangeResult write(ShardMap next, String principal, DocumentChanges changes)
      throws InterruptedException {
    DocumentChange change =
        new DocumentChange(KEY, next.version(), principal, ShardMapJson.write(next));
    return changes.change(ShardMap.TENANT, change, UUID.randomUUID());
  }
}
