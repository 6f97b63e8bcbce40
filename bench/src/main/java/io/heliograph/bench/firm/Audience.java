package io.heliograph.bench.firm;

import com.google.common.util.concurrent.Futures;
import io.heliograph.bench.pages.PageLoad;
import io.heliograph.bench.pages.PageLoads;
import io.heliograph.bench.pages.PageReplay;
import io.heliograph.bench.pages.RecordedPage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * The people who have a page open in an outage. A third watch Home, half of them as members of a
 * team. A third reload the incident, once there is one. The others open one page after another.
 * Thread-safe.
 */
final class Audience implements AutoCloseable {
  /** The interval at which Home refreshes. */
  private static final Duration REFRESH = Duration.ofSeconds(15);

  private static final Duration READING_TIME = Duration.ofSeconds(30);

  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Future<?>> people = new ArrayList<>();
  private final CountDownLatch closing = new CountDownLatch(1);
  private final PageLoads loads = new PageLoads();
  private final FirmApi api;
  private volatile RecordedPage watched;

  /** Takes the recordings of all pages, of which Home is the first, and of a member's Home. */
  Audience(Firm firm, int count, List<RecordedPage> pages, RecordedPage memberHome) {
    api = firm.api;
    watched = pages.getFirst();
    AtomicInteger opened = new AtomicInteger();
    for (int i = 0; i < count; i++) {
      double phase = (double) i / count;
      String member = firm.memberTokens().get(i % firm.memberTokens().size());
      switch (i % 6) {
        case 0 -> add(api.token(), REFRESH, phase, pages::getFirst);
        case 3 -> add(member, REFRESH, phase, () -> memberHome);
        case 1, 4 -> add(api.token(), READING_TIME, phase, () -> watched);
        default ->
            add(
                api.token(),
                READING_TIME,
                phase,
                () -> pages.get(opened.incrementAndGet() % pages.size()));
      }
    }
  }

  private void add(String token, Duration interval, double phase, Supplier<RecordedPage> pages) {
    people.add(
        threads.submit(() -> {
          try (PageReplay replay = new PageReplay(api.url(), token)) {
            long pauseMillis = (long) (phase * (double) interval.toMillis());
            while (!closing.await(pauseMillis, TimeUnit.MILLISECONDS)) {
              RecordedPage page = pages.get();
              PageLoad load = replay.loadAt(page, Instant.now());
              synchronized (loads) {
                loads.add(page.name(), load);
              }
              pauseMillis = interval.toMillis() - load.millis();
            }
          }
          return "left";
        }));
  }

  void watch(RecordedPage incident) {
    watched = incident;
  }

  /** Waits for the loads that have begun, and returns all. */
  PageLoads finish() {
    close();
    people.forEach(Futures::getUnchecked);
    return loads;
  }

  @Override
  public void close() {
    closing.countDown();
    threads.close();
  }
}
