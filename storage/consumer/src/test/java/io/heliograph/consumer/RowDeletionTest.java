package io.heliograph.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.retry.RetryFilter;
import io.heliograph.storage.filter.Filter;
import java.util.HexFormat;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RowDeletionTest {

  private static final RowDeletion DELETION = new RowDeletion(Signal.LOGS, Filter.ALL, 3, 4);

  private static IngestFrame frame(byte[] payload) {
    return new IngestFrame(
        FrameKind.DELETION, "shop", 1, RowDeletion.FORMAT, payload, 0, payload.length, null);
  }

  @Test
  void payload_beginsWithTheSignalAndTheRange() {
    byte[] payload = DELETION.toPayload();

    assertThat(HexFormat.of().formatHex(payload))
        .startsWith("02" + "0300000000000000" + "0400000000000000");
    assertThat(RowDeletion.of(frame(payload))).isEqualTo(DELETION);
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
    RetryFilter retries = new RetryFilter();
    assertThat(retries.filter(request, new LogPosition(0, 0))).isNotNull();
    assertThat(retries.filter(request, new LogPosition(0, 1))).isNull();

    var _ = retries.filter(frame(DELETION.toPayload()), new LogPosition(0, 2));

    assertThat(retries.filter(request, new LogPosition(0, 3))).isNotNull();
  }
}
