package io.heliograph.receiver.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.receiver.ingest.RequestBuffer.Fill;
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

  @Test
  void request_getsBackpressure_whileOthersUseTheProcessMemory() {
    MemoryBudget process = MemoryBudget.shared(3000);
    MemoryBudget queries = process.part(3000);
    InFlightBytes inFlight = new InFlightBytes(1000, process.part(1000));
    try (RequestBuffer buffer = new RequestBuffer(inFlight, 1000)) {
      queries.charge("rows", 2800);
      assertThat(buffer.extend(100)).isEqualTo(Fill.OVERLOADED);

      queries.releaseAll();
      assertThat(buffer.extend(100)).isEqualTo(Fill.COMPLETE);
      assertThat(process.usedBytes()).isEqualTo(200);
    }
    assertThat(process.usedBytes()).isZero();
  }

  @Test
  void request_thatCanNeverFit_isTooLarge() {
    InFlightBytes inFlight = new InFlightBytes(100, new MemoryBudget(1000));
    try (RequestBuffer body = new RequestBuffer(inFlight, 1000);
        RequestBuffer translated = body.another()) {
      assertThat(body.extend(300)).isEqualTo(Fill.COMPLETE);
      assertThat(translated.extend(300)).isEqualTo(Fill.TOO_LARGE);
    }
  }

  @Test
  void copies_useTheReservationOfTheirOriginal() {
    InFlightBytes inFlight = new InFlightBytes(1000, new MemoryBudget(1000));
    RequestBuffer whole = new RequestBuffer(inFlight, 1000);
    assertThat(whole.extend(400)).isEqualTo(Fill.COMPLETE);
    whole.lendToCopies();

    try (RequestBuffer part = whole.another()) {
      assertThat(part.extend(300)).isEqualTo(Fill.COMPLETE);
      whole.close();

      assertThat(inFlight.reservedBytes()).isEqualTo(600);
      assertThat(whole.bytes()).isEmpty();
    }
    assertThat(inFlight.reservedBytes()).isZero();
  }
}
