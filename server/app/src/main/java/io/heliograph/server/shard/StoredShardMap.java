package io.heliograph.server.shard;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.shard.Shard;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.base.shard.ShardMapJson;
import io.heliograph.documentstore.ChangeResult;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.documentstore.DocumentVersion;
import io.heliograph.query.document.DocumentChanges;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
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
  private final String frontTopic;
  private final AtomicReference<Parsed> parsed =
      new AtomicReference<>(new Parsed(0, ShardMap.SINGLE, ""));

  /**
   * @param map the last readable map
   * @param error why this version of the document cannot be read; empty if it can
   */
  private record Parsed(long version, ShardMap map, String error) {}

  /**
   * @param frontTopic the topic that this server consumes
   */
  StoredShardMap(DocumentStore documents, String frontTopic) {
    this.frontTopic = frontTopic;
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
              .map(this::onCurrentTopics)
              .orElse(previous);
      return new Parsed(version, map, "");
    } catch (IllegalArgumentException | CorruptFileException e) {
      String error = "cannot read version " + version + " of the shard map: " + e.getMessage();
      LOG.atError().addKeyValue("why", error).log("keeping the previous shard map");
      return new Parsed(version, previous, error);
    }
  }

  /**
   * After a restore onto topics with new names, the map still has the old names, and addresses that
   * may belong to the old cluster. Shards with default topic names then follow the new name, and
   * are found again by their heartbeats. The leader stores the result.
   */
  private ShardMap onCurrentTopics(ShardMap map) {
    String former = map.shards().getFirst().topic();
    if (former.equals(frontTopic)) {
      return map;
    }
    // A change of topic leaves a gap. Without one, an older release has kept a stale name.
    boolean hasMoved = !documents.warnings().isEmpty();
    List<Shard> shards =
        map.shards().stream()
            .map(shard ->
                shard.number() == 0
                        || (hasMoved && shard.topic().equals(Shard.topicOf(shard.number(), former)))
                    ? new Shard(
                        shard.number(), Shard.topicOf(shard.number(), frontTopic), List.of())
                    : shard)
            .toList();
    return new ShardMap(map.version(), shards, map.spans(), map.logs(), map.points());
  }

  /** The time of the oldest retained version since which the map has listed a shard. */
  Optional<Instant> listedSince(int shard) {
    return documents.versions(ShardMap.TENANT, KEY).stream()
        .takeWhile(
            version -> parse(version.version(), ShardMap.SINGLE).map().shard(shard).isPresent())
        .map(version -> Instant.EPOCH.plusNanos(version.changedUnixNanos()))
        .min(Comparator.naturalOrder());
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
