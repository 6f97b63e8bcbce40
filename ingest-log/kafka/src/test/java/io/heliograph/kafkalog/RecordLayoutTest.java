package io.heliograph.kafkalog;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.upgrade.ClusterVersion;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.PayloadCompressor;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.testkit.Seeds;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RecordLayoutTest {

  private static final OffsetMapping NUMBERING =
      new OffsetMapping(0x1122334455667788L, 1L << 40, 7);

  private static final IngestFrame FRAME =
      new IngestFrame(
          FrameKind.DOCUMENT, "ab", 5, 0x0102, new byte[] {0, 9, 8, 0}, 1, 2, new UUID(3, 4));

  @Test
  void records_matchTheDocumentedBytes() {
    String numbering = "8877665544332211" + "0000000000010000" + "0700000000000000";
    assertThat(HexFormat.of().formatHex(RecordLayout.mark(NUMBERING)))
        .isEqualTo("48474b52" + "01000000" + numbering);
    assertThat(HexFormat.of().formatHex(RecordLayout.claim(NUMBERING)))
        .isEqualTo("48474b52" + "01ff0000" + numbering);
    assertThat(HexFormat.of().formatHex(RecordLayout.frame(NUMBERING, FRAME, null)))
        .isEqualTo(
            ("48474b52" + "01060202" + numbering)
                + ("0500000000000000" + "02000000" + "0201")
                + ("0300000000000000" + "0400000000000000" + "6162" + "0908"));
  }

  @Test
  void record_ofAnEarlierTopicOfTheName_isForeign() {
    assertThat(RecordLayout.read(RecordLayout.frame(NUMBERING, FRAME, null), 1))
        .isInstanceOf(TopicRecord.Foreign.class);
  }

  @Test
  void anyBytes_parseAsARecord_withinTheLengthLimit() {
    SplittableRandom random = Seeds.random("RecordLayoutTest");
    Set<Class<?>> met = new HashSet<>();
    try (PayloadCompressor compressor = new PayloadCompressor();
        FrameDecoder decoder = new FrameDecoder()) {
      IngestFrame large = TestFrames.frame(9, 8_000);
      List<byte[]> intact =
          List.of(
              RecordLayout.frame(NUMBERING, FRAME, null),
              RecordLayout.frame(NUMBERING, large, requireNonNull(compressor.compress(large))));
      for (int i = 0; i < 20_000; i++) {
        byte[] whole = intact.get(i % 2);
        byte[] bytes = Arrays.copyOf(whole, i % 5 == 0 ? 1 + random.nextInt(90) : whole.length);
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
        TopicRecord record = RecordLayout.read(bytes, NUMBERING.topicTag());
        met.add(record.getClass());
        if (record instanceof TopicRecord.Frame stored) {
          assertThat(Optional.ofNullable(decoder.decode(stored)).stream())
              .allMatch(frame -> frame.payloadLength() == stored.payloadLength());
        }
      }
    }
    assertThat(met)
        .contains(
            TopicRecord.Frame.class,
            TopicRecord.Foreign.class,
            TopicRecord.Newer.class,
            TopicRecord.Corrupt.class);
  }

  @Test
  void frame_isReadWithAllItsFields() {
    IngestFrame read =
        ((TopicRecord.Frame)
                RecordLayout.read(RecordLayout.frame(NUMBERING, FRAME, null), NUMBERING.topicTag()))
            .stored();

    assertThat(RecordLayout.frame(NUMBERING, read, null))
        .isEqualTo(RecordLayout.frame(NUMBERING, FRAME, null));
  }

  @Test
  void heartbeat_hasTheClusterVersionAsItsRecordVersion() {
    for (int version = ClusterVersion.PREVIOUS; version <= ClusterVersion.CURRENT + 1; version++) {
      IngestFrame beat =
          new IngestFrame(FrameKind.HEARTBEAT, "t", 5, version, new byte[0], 0, 0, null);
      byte[] record = RecordLayout.frame(NUMBERING, beat, null);

      assertThat(record[4]).isEqualTo((byte) version);
      assertThat(RecordLayout.read(record, NUMBERING.topicTag()))
          .isInstanceOf(
              version > ClusterVersion.CURRENT ? TopicRecord.Newer.class : TopicRecord.Frame.class);
    }
  }

  @Test
  void shardedMark_isReadAsAMark() {
    byte[] mark = RecordLayout.mark(NUMBERING);
    mark[5] = (byte) 254;

    assertThat(RecordLayout.read(mark, NUMBERING.topicTag()))
        .isEqualTo(new TopicRecord.Mark(NUMBERING));
  }
}
