package io.heliograph.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.retry.RetryFilter;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RowDeletionTest {

  private static final RowDeletion DELETION = new RowDeletion(Signal.LOGS, Filter.ALL, 3, 4);

  private static IngestFrame frame(byte[] payload) {
    return frame(RowDeletion.FORMAT, payload);
  }

  private static IngestFrame frame(int version, byte[] payload) {
    return new IngestFrame(
        FrameKind.DELETION, "shop", 1, version, payload, 0, payload.length, null);
  }

  @Test
  void payload_beginsWithTheSignalAndTheRange() {
    byte[] payload = DELETION.toPayload();

    assertThat(HexFormat.of().formatHex(payload))
        .startsWith("02" + "0300000000000000" + "0400000000000000");
    assertThat(RowDeletion.of(frame(payload))).isEqualTo(DELETION);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7})
  void version_isKept_byADeletionThatResumesAfterACrash(int version) {
    RowDeletion deletion = new RowDeletion(Signal.LOGS, Filter.ALL, 3, 4, version);
    ByteOutput checkpoint = new ByteOutput(64);
    PendingDeletion.of(frame(version, deletion.toPayload()), new LogPosition(0, 7))
        .encode(checkpoint);
    byte[] bytes = checkpoint.toByteArray();

    assertThat(PendingDeletion.decode(new ByteInput(bytes, 0, bytes.length)).rows())
        .isEqualTo(deletion);
  }

  @Test
  void version_saysWhetherWordsAfterEscapesCount() {
    assertThat(RowDeletion.ofLogs(Filter.ALL, TimeRange.ALL, true).formatVersion()).isEqualTo(6);
    assertThat(RowDeletion.ofLogs(Filter.ALL, TimeRange.ALL, false).formatVersion()).isEqualTo(7);
    assertThat(RowDeletion.of(frame(6, DELETION.toPayload())).includesEscaped()).isTrue();
    assertThat(RowDeletion.of(frame(7, DELETION.toPayload())).includesEscaped()).isFalse();
  }

  @Test
  void unknownVersion_isNotAppliedByOtherRules() {
    assertThatThrownBy(() -> RowDeletion.of(frame(8, DELETION.toPayload())))
        .isInstanceOf(CorruptBytesException.class)
        .hasMessageContaining("unknown deletion version: 8");
  }

  @Test
  void unknownSignal_isCorrupt() {
    byte[] payload = DELETION.toPayload();
    payload[0] = 9;

    assertThatThrownBy(() -> RowDeletion.of(frame(payload)))
        .isInstanceOf(CorruptBytesException.class)
        .hasMessageContaining("unknown signal code: 9");
  }

  @Test
  void retryFilter_acceptsADeletedRequestAgain() {
    IngestFrame request =
        new IngestFrame(Signal.LOGS, "shop", 1, IngestFrame.OTLP_PROTOBUF, new byte[0], 0, 0)
            .withRequestId(new UUID(5, 6));
    RetryFilter retries = new RetryFilter(Path.of("unused"));
    assertThat(retries.filter(request, new LogPosition(0, 0))).isNotNull();
    assertThat(retries.filter(request, new LogPosition(0, 1))).isNull();

    var _ = retries.filter(frame(DELETION.toPayload()), new LogPosition(0, 2));

    assertThat(retries.filter(request, new LogPosition(0, 3))).isNotNull();
  }
}
