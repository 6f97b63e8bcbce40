package io.heliograph.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import io.heliograph.base.inventory.Entry;
import io.heliograph.base.inventory.Inventory;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.storage.engine.stripe.PageStoreEnvironment;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LostRangeTest {
  private static final long DAY = Duration.ofDays(1).toNanos();
  private static final long NOW = 20_000 * DAY;

  @TempDir Path root;
  private long offset;

  private PageStore<TextRows> open() {
    Path directory = root.resolve("store");
    PageStoreEnvironment environment =
        PageStoreEnvironment.onConsumerThread(
                () -> Instant.EPOCH.plusNanos(NOW),
                () -> 0,
                new MemoryBudget(64 << 20),
                Runnable::run,
                4)
            .with(Inventory.open(root.resolve("inventory"), directory, Entry::revision));
    return PageStore.open(
        "texts", directory, TextStore.CONFIG, environment, _ -> new TextRows(), TextStore.NO_LOG);
  }

  /** Commits a page with rows at these times, and returns the gaps of its partition. */
  private RangeSet<Long> commit(PageStore<TextRows> store, long... times) {
    LogPosition frame = new LogPosition(0, offset++);
    store.received(frame, NOW);
    var _ = store.route("shop", frame, NOW, 100);
    store.add(
        "shop",
        frame,
        NOW,
        new LanePart<>(
            0,
            100,
            stripe -> {
              for (long time : times) {
                stripe.rows().add(frame.offset(), time, "text");
              }
            }));
    store.applied(0, offset);
    store.checkpoint();
    return store.inventory().entries().stream()
        .filter(one -> one.role() == Entry.Role.DATA)
        .findAny()
        .orElseThrow()
        .content()
        .gaps();
  }

  @Test
  void rowOfNextYear_leavesAGap_whichLaterRowsDivide_alsoAfterARestart() {
    long nextYear = NOW + 365 * DAY;
    try (PageStore<TextRows> store = open()) {
      assertThat(commit(store, NOW - 3 * DAY, nextYear, NOW - 3 * DAY + 5).asRanges())
          .containsExactly(Range.closedOpen(NOW - 3 * DAY + 6, nextYear));
    }
    try (PageStore<TextRows> store = open()) {
      assertThat(commit(store, NOW, 1).asRanges())
          .containsExactly(
              Range.closedOpen(2L, NOW - 3 * DAY),
              Range.closedOpen(NOW - 3 * DAY + 6, NOW),
              Range.closedOpen(NOW + 1, nextYear));
    }
  }
}
