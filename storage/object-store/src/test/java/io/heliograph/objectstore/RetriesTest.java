package io.heliograph.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RetriesTest {

  private final List<Duration> pauses = new ArrayList<>();
  private final Retries retries =
      new Retries(
          Duration.ofSeconds(20),
          () -> pauses.stream().mapToLong(Duration::toNanos).sum(),
          pauses::add);

  private String failTimes(int times) throws IOException {
    if (pauses.size() < times) {
      throw new TransientStoreException("attempt " + (pauses.size() + 1), null);
    }
    return "done";
  }

  @Test
  void transientFailure_isRetriedUntilItEnds() throws IOException {
    assertThat(retries.run(() -> failTimes(3))).isEqualTo("done");
  }

  @Test
  void transientFailure_isRetriedWithBackoffUntilTheTimeout() {
    assertThatIOException()
        .isThrownBy(() -> retries.run(() -> failTimes(100)))
        .withMessage("attempt 9");

    assertThat(pauses)
        .map(Duration::toMillis)
        .containsExactly(100L, 200L, 400L, 800L, 1600L, 3200L, 5000L, 5000L);
  }

  @Test
  void otherFailure_isNotRetried() {
    assertThatIOException()
        .isThrownBy(() ->
            retries.run(() -> {
              throw new IOException("HTTP 403");
            }));

    assertThat(pauses).isEmpty();
  }
}
