package io.heliograph.demo.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.sdk.common.CompletableResultCode;
import java.net.ConnectException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ExportWatchTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final AtomicLong nanoTime = new AtomicLong();
  private final ExportWatch watch = new ExportWatch(nanoTime::get);

  @Test
  void rejectedFor_failuresUntilTheTimeout_givesTheReason() {
    fail();
    nanoTime.addAndGet(TIMEOUT.toNanos() - 1);
    fail();
    assertThat(watch.rejectedFor(TIMEOUT)).isEmpty();

    nanoTime.addAndGet(1);

    assertThat(watch.rejectedFor(TIMEOUT)).contains("connection refused");
  }

  @Test
  void rejectedFor_successInBetween_startsAgain() {
    fail();
    nanoTime.addAndGet(TIMEOUT.toNanos());
    watch.observe(CompletableResultCode.ofSuccess());
    fail();

    assertThat(watch.rejectedFor(TIMEOUT)).isEmpty();
  }

  private void fail() {
    watch.observe(
        CompletableResultCode.ofExceptionalFailure(
            new IllegalStateException(new ConnectException("no"))));
  }
}
