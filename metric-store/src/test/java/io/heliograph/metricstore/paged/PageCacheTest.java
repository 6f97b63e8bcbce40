package io.heliograph.metricstore.paged;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PageCacheTest {

  private record Sized(long sizeBytes) implements PageCache.Page {}

  /** Has room for three pages. */
  private final PageCache cache = new PageCache(35_000);

  private final PageCache.Slots<Sized> slots = cache.slots(100, _ -> new Sized(10_000));

  @Test
  void scan_staysWithinTheLimit_andSparesAPageInUse() {
    for (int page = 0; page < 100; page++) {
      slots.page(page);
      slots.page(0);
      assertThat(cache.sizeBytes()).isLessThanOrEqualTo(cache.limitBytes());
    }
    assertThat(cache.loads()).isEqualTo(100);
    assertThat(slots.cached(1)).isNull();
  }

  @Test
  void cache_shrinksWhileMemoryIsShort() {
    List.of(0, 1, 2).forEach(slots::page);
    cache.fitTo(20_000);
    assertThat(cache.sizeBytes()).isLessThan(12_500);
    cache.fitTo(1_000_000);
    List.of(0, 1, 2).forEach(slots::page);
    assertThat(cache.sizeBytes()).isGreaterThan(30_000);
  }

  @Test
  void clear_freesOnlyTheOwnersPages() {
    cache.slots(1, _ -> new Sized(1)).page(0);
    long ofOther = cache.sizeBytes();
    slots.page(7);
    slots.clear();
    assertThat(cache.sizeBytes()).isEqualTo(ofOther);
  }

  @Test
  void failedLoad_isRetried() {
    Deque<Sized> available = new ArrayDeque<>();
    PageCache.Slots<Sized> failing = cache.slots(1, _ -> available.remove());
    assertThatThrownBy(() -> failing.page(0)).isInstanceOf(NoSuchElementException.class);
    available.add(new Sized(5));
    assertThat(failing.page(0)).isEqualTo(new Sized(5));
  }

  @Test
  void concurrentMisses_loadOnce() throws InterruptedException {
    CompletableFuture<Sized> loaded = new CompletableFuture<>();
    PageCache.Slots<Sized> slow = cache.slots(1, _ -> loaded.join());
    List<Thread> threads =
        Stream.generate(() -> Thread.ofPlatform().start(() -> slow.page(0))).limit(3).toList();
    while (threads.stream().anyMatch(thread -> thread.getState() == Thread.State.RUNNABLE)) {
      Thread.onSpinWait();
    }
    loaded.complete(new Sized(1));
    for (Thread thread : threads) {
      thread.join();
    }
    assertThat(cache.loads()).isEqualTo(1);
  }
}
