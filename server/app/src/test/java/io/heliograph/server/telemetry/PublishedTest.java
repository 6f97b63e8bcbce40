package io.heliograph.server.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PublishedTest {

  @Test
  void reader_getsTheLastValue_whileAMeasurementFailsOrHangs() throws InterruptedException {
    AtomicInteger calls = new AtomicInteger();
    CountDownLatch hanging = new CountDownLatch(1);
    CountDownLatch finished = new CountDownLatch(1);
    Supplier<Integer> measurement =
        () -> {
          int call = calls.incrementAndGet();
          if (call == 3) {
            throw new IllegalStateException("the disk failed");
          } else if (call == 4) {
            hanging.countDown();
            Uninterruptibles.awaitUninterruptibly(finished);
          }
          return call;
        };

    try (Published<Integer> published = Published.start("test", Duration.ZERO, measurement)) {
      hanging.await();
      int seen = published.get();
      finished.countDown();

      assertThat(seen).isEqualTo(2);
    }
  }
}
