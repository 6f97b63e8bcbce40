package io.heliograph.kafkalog;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Finds the origin of a topic, or gives it one, and decides whether a data directory may follow it.
 * Confined to the opening thread.
 */
final class Joining {

  private final KafkaLogConfig config;
  private final UUID topicId;
  private final TopicCursor cursor;
  private final TopicWriter writer;
  private final Duration patience;

  /**
   * The outcome.
   *
   * @param mark the record behind which new ones come
   * @param startOffset Kafka's offset of the topic's first record
   */
  record Joined(Bookmark bookmark, Fetched mark, long startOffset) {}

  Joining(KafkaLogConfig config, UUID topicId, TopicCursor cursor, TopicWriter writer) {
    this.config = config;
    this.topicId = topicId;
    this.cursor = cursor;
    this.writer = writer;
    this.patience = config.startPatience();
  }

  /**
   * @param before what the directory has noted; null if it had a local log, or none
   * @throws TopicException if it may not
   */
  Joined join(@Nullable Bookmark before, Progress progress)
      throws ExecutionException, InterruptedException {
    Origin proposed = proposal(before, progress);
    Origin origin = found().orElse(null);
    if (origin == null) {
      writer.awaitWritten(RecordLayout.claim(proposed), patience);
      origin = found().orElseThrow(() -> new TopicException(config, "its first record is gone"));
    }
    if (before != null && before.topicId().equals(topicId) && before.origin().equals(origin)) {
      requireIntact(before, progress);
    } else if (!mayBegin(before, progress, origin, proposed)) {
      throw new TopicException(
          config,
          "it has begun without the data of this server (expected: a new topic, with this server"
              + " as its first; or an empty data-dir, which is filled from the others)");
    }
    Fetched mark = read(writer.awaitWritten(RecordLayout.mark(origin), patience));
    Bookmark bookmark = new Bookmark(topicId, origin, mark.offset(), mark.leaderEpoch());
    return new Joined(bookmark, mark, cursor.startOffset(patience));
  }

  /**
   * The data of a local log is nobody else's: only a topic that goes on from it has its history.
   */
  private static boolean mayBegin(
      @Nullable Bookmark before, Progress progress, Origin origin, Origin proposed) {
    boolean hadLocalLog = before == null && progress.passedOffset() > 0;
    return hadLocalLog ? origin.equals(proposed) : progress.passedOffset() <= origin.baseOffset();
  }

  /** A local log was read to its end. What an earlier topic had beyond, nobody knows. */
  private Origin proposal(@Nullable Bookmark before, Progress progress) {
    if (before != null && before.topicId().equals(topicId)) {
      return before.origin();
    }
    long base = Origin.baseAbove(progress.passedOffset());
    return new Origin(
        Origin.tagOf(topicId), base, before == null ? progress.checkpointedOffset() : base);
  }

  /** That of the first record that was written with one, else the first claim. */
  private Optional<Origin> found() {
    Optional<Origin> claimed = Optional.empty();
    long end = cursor.endOffset(patience);
    for (long offset = cursor.startOffset(patience); offset < end; ) {
      Fetched next = read(offset);
      switch (next.record()) {
        case TopicRecord.Frame frame -> {
          return Optional.of(frame.origin());
        }
        case TopicRecord.Mark(Origin origin) -> {
          return Optional.of(origin);
        }
        case TopicRecord.Claim(Origin origin) -> claimed = claimed.or(() -> Optional.of(origin));
        case TopicRecord.Newer(String what) ->
            throw new TopicException(config, "a newer version has written it: " + what);
        case TopicRecord.Foreign _, TopicRecord.Damaged _ -> {}
      }
      offset = next.offset() + 1;
    }
    return claimed;
  }

  /** Two leaders never have the same epoch, so that of a record tells whose it is. */
  private void requireIntact(Bookmark before, Progress progress) {
    long last =
        Math.max(before.offset(), progress.passedOffset() - 1 - before.origin().baseOffset());
    if (last >= cursor.endOffset(patience)
        || (last >= cursor.startOffset(patience)
            && read(last).leaderEpoch() != before.leaderEpoch())) {
      throw new TopicException(config, Faults.lostRecords(last));
    }
  }

  private Fetched read(long offset) {
    cursor.seek(offset);
    Fetched record = cursor.next(patience);
    if (record == null) {
      throw new TopicException(config, "no record at offset " + offset + " within " + patience);
    }
    return record;
  }
}
