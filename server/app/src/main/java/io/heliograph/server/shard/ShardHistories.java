package io.heliograph.server.shard;

import io.grpc.Status;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.shard.Shard;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.documentstore.ChangeResult;
import io.heliograph.documentstore.Document;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.documentstore.DocumentVersion;
import io.heliograph.kafkalog.ShardTopics;
import io.heliograph.kafkalog.TopicOrigin;
import io.heliograph.query.document.DocumentChanges;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * Detects a shard whose servers started on a new topic without the shard's data. Such a shard would
 * answer as if it had never received anything.
 *
 * <p>A document records the topic on which each shard was added. Any other topic must continue the
 * data of an earlier one, as it does after a restore. Thread-safe.
 */
final class ShardHistories {

  private static final String KIND = "shard-origin";

  /** Recorded for a shard whose first topic is unknown, and is not its current one. */
  private static final UUID UNKNOWN_TOPIC = new UUID(0, 0);

  /** Replaces the name of the member in the document of a shard whose data was given up. */
  private static final String DISCARDED = "discardedTopicId";

  /** The servers' clocks may differ by this much. */
  private static final Duration CLOCK_SKEW_MAX = Duration.ofSeconds(30);

  private final DocumentStore documents;
  private final StoredShardMap map;

  ShardHistories(DocumentStore documents, StoredShardMap map) {
    this.documents = documents;
    this.map = map;
  }

  /** Why the topic of a shard in the map must not be used; empty if it may be. */
  Optional<String> admissionError(String topic, TopicOrigin origin) {
    return map.get().shards().stream()
        .filter(shard -> shard.topic().equals(topic) && !hasHistory(shard.number(), origin))
        .findFirst()
        .map(shard ->
            ("shard %1$d lacks its history, because its servers started on this topic without data,"
                    + " so exports to it are rejected; stop them, correct object-store.url, and start"
                    + " them with empty data directories after deleting this topic. Only if the"
                    + " history is lost, accept that with 'heliograph shards add %1$d'")
                .formatted(shard.number()));
  }

  private boolean hasHistory(int shard, TopicOrigin origin) {
    if (origin.continuesData()) {
      return true;
    }
    long version = versionOf(shard);
    return version == 0
        ? !beganAfterAdding(shard, origin)
        : isRecorded(shard, version, origin.id());
  }

  /** The test for a shard that an older release added: its servers ran before it was added. */
  private boolean beganAfterAdding(int shard, TopicOrigin origin) {
    Optional<Instant> listed = map.listedSince(shard);
    return listed.isPresent()
        && origin.start().filter(listed.get().plus(CLOCK_SKEW_MAX)::isBefore).isPresent();
  }

  private boolean isRecorded(int shard, long version, UUID topicId) {
    try {
      return documents
          .read(ShardMap.TENANT, keyOf(shard), version)
          .filter(document -> document.json().equals(jsonOf(topicId)))
          .isPresent();
    } catch (CorruptFileException e) {
      // The document store reports this. It says nothing against the shard.
      return true;
    }
  }

  /** Records the topics of the shards that an older release added. */
  void recordMissing(ShardTopics topics, DocumentChanges changes) throws InterruptedException {
    for (Shard shard : map.get().shards()) {
      if (shard.number() != 0 && versionOf(shard.number()) == 0) {
        Optional<TopicOrigin> origin = topics.knownOrigin(shard.topic());
        if (origin.isPresent()) {
          UUID id = hasHistory(shard.number(), origin.get()) ? origin.get().id() : UNKNOWN_TOPIC;
          var _ = write(shard.number(), 0, id, changes);
        }
      }
    }
  }

  /**
   * Accepts the topic of a shard that is being added. If the map has the shard already and its
   * history is missing, queries over the time until now are flagged from then on.
   *
   * @return false if the shard's document was changed at the same time
   * @throws io.heliograph.kafkalog.TopicException if the topic cannot be read or written
   */
  boolean accept(Shard shard, ShardTopics topics, DocumentChanges changes, long nowUnixNanos)
      throws InterruptedException {
    long version = versionOf(shard.number());
    TopicOrigin origin = topics.readOrigin(shard.topic());
    if (map.get().shard(shard.number()).isPresent()) {
      if (hasHistory(shard.number(), origin)) {
        return true;
      }
      topics.declareHistoryLost(shard.topic(), nowUnixNanos);
    } else if (hasDiscardedData(shard.number(), origin)) {
      throw Status.FAILED_PRECONDITION
          .withDescription(
              ("shard %d still has its discarded data, which has missed all deletions since; delete its"
                      + " topic, data directories and object store prefix first")
                  .formatted(shard.number()))
          .asRuntimeException();
    }
    return write(shard.number(), version, origin.id(), changes);
  }

  void recordDiscarded(int shard, DocumentChanges changes) throws InterruptedException {
    String json = documentOf(shard).replace("topicId", DISCARDED);
    var _ =
        changes.change(
            ShardMap.TENANT,
            new DocumentChange(keyOf(shard), versionOf(shard), "", json),
            UUID.randomUUID());
  }

  private boolean hasDiscardedData(int shard, TopicOrigin origin) {
    String json = documentOf(shard);
    return json.contains(DISCARDED)
        && (origin.continuesData() || json.contains(origin.id().toString()));
  }

  private String documentOf(int shard) {
    return documents
        .newest(ShardMap.TENANT, keyOf(shard))
        .flatMap(newest -> documents.read(ShardMap.TENANT, newest.key(), newest.version()))
        .map(Document::json)
        .orElse(jsonOf(UNKNOWN_TOPIC));
  }

  private static boolean write(int shard, long baseVersion, UUID topicId, DocumentChanges changes)
      throws InterruptedException {
    DocumentChange change = new DocumentChange(keyOf(shard), baseVersion, "", jsonOf(topicId));
    return changes.change(ShardMap.TENANT, change, UUID.randomUUID()) instanceof ChangeResult.Done;
  }

  private long versionOf(int shard) {
    return documents.newest(ShardMap.TENANT, keyOf(shard)).map(DocumentVersion::version).orElse(0L);
  }

  private static DocumentKey keyOf(int shard) {
    return new DocumentKey(KIND, Shard.nameOf(shard), "");
  }

  private static String jsonOf(UUID topicId) {
    return "{\"topicId\":\"" + topicId + "\"}";
  }
}
