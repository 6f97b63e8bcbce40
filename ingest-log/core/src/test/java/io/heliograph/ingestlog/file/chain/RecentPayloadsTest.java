package io.heliograph.ingestlog.file.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.file.chain.RecentPayloads.Payload;
import org.junit.jupiter.api.Test;

class RecentPayloadsTest {

  private final RecentPayloads recent = new RecentPayloads();

  private static Payload payload(int length) {
    return new Payload(new byte[length], 0, length);
  }

  @Test
  void payload_isReturnedOnceToEachConsumer() {
    Payload payload = payload(10);
    recent.add(7, payload, 2);
    assertThat(recent.take(7)).isSameAs(payload);
    assertThat(recent.take(7)).isSameAs(payload);
    assertThat(recent.take(7)).isNull();
    assertThat(recent.take(0)).isNull();
  }

  @Test
  void payload_ofAnOldFrame_isNotReturnedForANewOne() {
    recent.add(1, payload(10), 1);
    recent.add(257, null, 1);
    assertThat(recent.take(257)).isNull();
    assertThat(recent.take(1)).isNull();
  }

  @Test
  void unconsumedPayloads_doNotBlockOthersForLong() {
    for (int offset = 0; offset < 1_000; offset++) {
      recent.add(offset, payload(1 << 20), 1);
    }
    for (int offset = 1_000; offset < 1_512; offset++) {
      recent.add(offset, payload(10), 1);
    }
    for (int offset = 1_256; offset < 1_512; offset++) {
      assertThat(recent.take(offset)).as("frame %s", offset).isNotNull();
    }
  }
}
