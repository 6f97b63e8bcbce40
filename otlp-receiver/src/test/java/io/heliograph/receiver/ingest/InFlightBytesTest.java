package io.heliograph.receiver.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class InFlightBytesTest {

  @Test
  void mostAdvancedRequest_isNotRejectedInFavourOfLaterOnes() {
    InFlightBytes inFlight = new InFlightBytes(100);
    assertThat(inFlight.tryReserve(60, 0)).isTrue();
    assertThat(inFlight.tryReserve(40, 0)).isTrue();

    assertThat(inFlight.tryReserve(1, 40)).isFalse();
    assertThat(inFlight.tryReserve(20, 60)).isTrue();
    assertThat(inFlight.tryReserve(1, 40)).isFalse();
    assertThat(inFlight.tryReserve(1, 0)).isFalse();
  }
}
