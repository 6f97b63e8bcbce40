package io.heliograph.server.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.log.LogPosition;
import io.heliograph.base.shard.Shard;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.base.shard.ShardMapJson;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.kafkalog.TopicOrigin;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A front server reads a map that an older release wrote, for the topic "old". */
class RestoredShardMapTest {

  private static final Instant ADDED = Instant.parse("2026-12-01T00:00:00Z");
  private static final List<String> ADDRESSES = List.of("http://a:4319");

  private DocumentStore documents;
  private long offset;

  @BeforeEach
  void writeMap(@TempDir Path directory) {
    documents = DocumentStore.open(directory, () -> 0);
    Shard front = new Shard(0, "old", ADDRESSES);
    Shard one = new Shard(1, "old-shard-1", ADDRESSES);
    write(ADDED, List.of(front, one));
    write(ADDED.plusSeconds(3_600), List.of(front, one, new Shard(2, "custom", ADDRESSES)));
  }

  @AfterEach
  void close() {
    documents.close();
  }

  private void write(Instant time, List<Shard> shards) {
    String json = ShardMapJson.write(ShardMap.of(0, shards, List.of(0)));
    DocumentChange change =
        new DocumentChange(new DocumentKey("shard-map", "current", ""), offset, "", json);
    documents
        .consumer()
        .apply(
            change.toFrame(ShardMap.TENANT, UnixNanos.of(time), new UUID(1, offset)),
            new LogPosition(0, offset++));
  }

  @Test
  void afterARestore_defaultTopicsFollowTheNewName_andLoseTheirAddresses() {
    documents
        .consumer()
        .missing(new LogEntry.Gap(0, 2, 9, LogEntry.GapReason.TRUNCATED, "", 0, Long.MAX_VALUE));

    assertThat(new StoredShardMap(documents, "new").get().shards())
        .containsExactly(
            new Shard(0, "new", List.of()),
            new Shard(1, "new-shard-1", List.of()),
            new Shard(2, "custom", ADDRESSES));
  }

  @Test
  void staleNameOfShardZero_movesNoOtherShard() {
    assertThat(new StoredShardMap(documents, "new").get().shards())
        .extracting(Shard::topic)
        .containsExactly("new", "old-shard-1", "custom");
  }

  @Test
  void shardLacksItsHistory_onlyIfItsTopicBeganEmptyAfterItWasAdded() {
    ShardHistories histories = new ShardHistories(documents, new StoredShardMap(documents, "old"));
    UUID id = new UUID(7, 7);
    Optional<Instant> between = Optional.of(ADDED.plusSeconds(60));

    assertThat(
            histories
                .admissionError("old-shard-1", new TopicOrigin(id, false, between))
                .orElseThrow())
        .startsWith("shard 1 lacks its history");
    assertThat(histories.admissionError("custom", new TopicOrigin(id, false, between))).isEmpty();
    assertThat(histories.admissionError("old-shard-1", new TopicOrigin(id, true, between)))
        .isEmpty();
    assertThat(
            histories.admissionError("old-shard-1", new TopicOrigin(id, false, Optional.empty())))
        .isEmpty();
  }
}
