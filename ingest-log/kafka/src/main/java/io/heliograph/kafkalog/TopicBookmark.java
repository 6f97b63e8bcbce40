package io.heliograph.kafkalog;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * Identifies the topic that a data directory follows, and a record read from it. If the topic has a
 * different record at that offset, it has lost frames. Immutable.
 *
 * @param offset the record's Kafka offset
 * @param leaderEpoch the leader epoch of that record, and of all later records delivered to the
 *     server's consumers
 */
record TopicBookmark(UUID topicId, OffsetMapping numbering, long offset, int leaderEpoch) {

  private static final CheckedFile FORMAT = new CheckedFile("HGKB", 1);

  TopicBookmark at(Fetched record) {
    return new TopicBookmark(topicId, numbering, record.offset(), record.leaderEpoch());
  }

  /** Empty if there is no such file. */
  static Optional<TopicBookmark> read(Path file) {
    return FORMAT.read(
        file,
        in -> {
          UUID topicId = in.uuid();
          OffsetMapping numbering =
              new OffsetMapping(OffsetMapping.tagOf(topicId), in.u64(), in.u64());
          return new TopicBookmark(topicId, numbering, in.u64(), in.u32());
        });
  }

  void write(Path file) {
    ByteOutput out = new ByteOutput(64);
    out.uuid(topicId);
    out.u64(numbering.baseOffset());
    out.u64(numbering.continuedOffset());
    out.u64(offset);
    out.u32(leaderEpoch);
    FORMAT.write(file, out);
  }
}
