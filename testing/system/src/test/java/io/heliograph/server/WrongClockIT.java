package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.heliograph.api.v1.FlushRequest;
import io.heliograph.api.v1.StoreStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server whose wall clock jumps, while its clients' clocks are right. */
class WrongClockIT {

  private static final Duration SIXTY_DAYS = Duration.ofDays(60);

  @TempDir Path directory;

  private final ServedItems items = new ServedItems();
  private volatile Duration error = Duration.ZERO;

  private HeliographServer start(String retentionDelay) {
    Map<String, String> settings =
        Map.of("retention-delay", retentionDelay, "metrics.span-metrics", "false");
    return HeliographServer.start(
        RunningServer.settings(directory, settings),
        UnaryOperator.identity(),
        () -> Instant.now().plus(error));
  }

  /** Sends all signals at each error in turn, and checks that nothing is missing. */
  private void sendAt(Duration... errors) {
    error = errors[0];
    try (HeliographServer server = start("1h");
        ServerClient client = ServerClient.of(server)) {
      for (Duration next : errors) {
        error = next;
        for (int request = 0; request < NumberedRequests.ROUND; request++) {
          assertThat(items.sendNext(client)).isTrue();
        }
        var _ = client.admin().flush(FlushRequest.getDefaultInstance());
        items.check(client);
      }
    }
  }

  @Test
  void jumps_inBothDirections_loseNothing_andDowntimeLeadsToRetention() {
    sendAt(Duration.ZERO, SIXTY_DAYS, Duration.ZERO, SIXTY_DAYS.negated(), Duration.ZERO);
    sendAt(SIXTY_DAYS, Duration.ZERO);
    sendAt(SIXTY_DAYS.negated(), Duration.ZERO);

    error = SIXTY_DAYS.multipliedBy(2);
    try (HeliographServer server = start("1s");
        ServerClient client = ServerClient.of(server);
        ServerClient otherTenant = ServerClient.of(server, "other")) {
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() -> {
            // Any frame advances the log's time; the next time frame would take 10 s.
            for (int request = 0; request < NumberedRequests.ROUND; request++) {
              assertThat(items.sendNext(otherTenant)).isTrue();
            }
            var _ = client.admin().flush(FlushRequest.getDefaultInstance());
            assertThat(client.status().getStoresList())
                .extracting(StoreStatus::getItemCount)
                .containsOnly(0L);
          });
    }
  }
}
