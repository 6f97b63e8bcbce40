package io.heliograph.kafkalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class BarriersTest {

  private final List<TopicWriter.Listener> marks = new ArrayList<>();
  private final Barriers barriers = new Barriers(marks::add);

  /** An in-flight mark may precede a frame that was acknowledged later. */
  @Test
  void requestsWhileAMarkIsInFlight_shareTheNextOne() {
    CompletableFuture<Long> first = barriers.next();
    CompletableFuture<Long> second = barriers.next();
    CompletableFuture<Long> third = barriers.next();
    assertThat(marks).hasSize(1);

    marks.get(0).written(5);
    assertThat(first).isCompletedWithValue(5L);
    assertThat(second).isNotDone();

    marks.get(1).written(9);
    assertThat(List.of(second.join(), third.join())).containsOnly(9L);
    assertThat(marks).hasSize(2);
    assertThat(barriers.next()).isNotDone();
    assertThat(marks).hasSize(3);
  }
}
