package io.heliograph.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** When an HTTP client disconnects, its calls to the query service are cancelled. */
@Timeout(60)
class ClientGoneTest {

  private static final int WAITING = 4;

  /** The polling interval while waiting. */
  private static final long PAUSE_NANOS = 1_000_000;

  @TempDir Path directory;

  private GatewayFixture gateway;

  @BeforeEach
  void open() {
    gateway = new GatewayFixture(directory);
  }

  @AfterEach
  void close() {
    gateway.close();
  }

  /** One path makes a single call; the other builds its response from several. */
  @Test
  void slots_of_queued_and_running_queries_are_released_at_once() throws Exception {
    CountDownLatch clock = new CountDownLatch(1);
    gateway.whileRunning = () -> Uninterruptibles.awaitUninterruptibly(clock);
    HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    int sentCount = 0;
    while (gateway.load().waiting() < WAITING) {
      if (gateway.load().running() + gateway.load().waiting() == sentCount) {
        String path =
            sentCount++ % 2 == 0 ? "/api/heliograph/v1/services" : "/loki/loki/api/v1/labels";
        var _ = http.sendAsync(gateway.at(path).build(), HttpResponse.BodyHandlers.discarding());
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
    int running = gateway.load().running();

    http.shutdownNow();

    while (gateway.load().waiting() > 0) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
    assertThat(gateway.load().running()).isEqualTo(running);
    clock.countDown();
    while (gateway.load().running() > 0) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
    assertThat(gateway.load().rejected()).isZero();
  }
}
