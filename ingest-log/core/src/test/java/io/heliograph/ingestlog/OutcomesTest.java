package io.heliograph.ingestlog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class OutcomesTest {

  private static final UUID FIRST = new UUID(0, 1);
  private static final UUID SECOND = new UUID(0, 2);

  private final Outcomes<String> outcomes = new Outcomes<>();
  private final CompletableFuture<String> first = outcomes.await(FIRST);
  private final CompletableFuture<String> second = outcomes.await(SECOND);

  @Test
  void outcome_reachesOnlyTheCallerOfItsRequest() {
    outcomes.complete(null, "of a frame without a request ID");
    outcomes.complete(new UUID(0, 3), "of another server's request");
    outcomes.complete(FIRST, "applied");
    assertThat(first).isCompletedWithValue("applied");
    assertThat(second).isNotDone();

    RuntimeException cause = new IllegalStateException();
    outcomes.fail(SECOND, cause);
    assertThat(second.exceptionNow()).isSameAs(cause);
  }

  @Test
  void caller_thatGivesUp_isNoLongerAwaited() {
    first.cancel(false);

    assertThat(outcomes.isAwaited(FIRST)).isFalse();
    assertThat(outcomes.isAwaited(SECOND)).isTrue();
    assertThat(outcomes.isAwaited(null)).isFalse();
  }

  @Test
  void consumer_thatStops_releasesAllCallers() {
    outcomes.cancel();

    assertThat(List.of(first, second)).allMatch(CompletableFuture::isCancelled);
  }
}
