package io.heliograph.bench.pages;

import com.google.common.util.concurrent.Futures;
import io.heliograph.bench.process.CpuTime;
import io.heliograph.bench.result.Section;
import io.heliograph.bench.result.Verdict;
import io.heliograph.bench.server.ServerUnderTest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Measures the server's CPU while users keep a page open. Each replays it every 15 s, as Home
 * refreshes, and their loads are spread evenly over that time, so no two have the same time range.
 *
 * @param refreshes the number of loads per viewer
 */
record Viewers(ServerUnderTest server, String token, RecordedPage page, int refreshes) {
  private static final Duration REFRESH = Duration.ofSeconds(15);
  private static final int MANY = 30;

  /** Ingestion continues meanwhile, so the CPU without a viewer is subtracted. */
  void report(Verdict verdict) throws InterruptedException {
    PageLoads loads = new PageLoads();
    double none = cores(0, 0, loads);
    double one = cores(1, none, loads);
    double many = cores(MANY, none, loads);
    verdict.add("CPU with input and no viewer", 100 * none, "% of a core");
    verdict.add("added by one viewer of Home", 100 * one, "% of a core");
    verdict.add("added by 30 viewers of Home", 100 * many, "% of a core");
    verdict.atMost("30 viewers against one", one > 0 ? many / one : Double.NaN, "times", 3);
    loads.addCounts("viewers", verdict);
    verdict.addDetails(
        new Section("Viewers of Home", loads.medians("median"), loads.notes("replayed")));
  }

  /**
   * The cores that the loads need to stay on schedule. For an overloaded server, that exceeds those
   * it has.
   */
  private double cores(int viewers, double otherCores, PageLoads loads)
      throws InterruptedException {
    Duration planned = REFRESH.multipliedBy(refreshes);
    CpuTime before = server.process().cpuTime();
    Instant start = Instant.now();
    List<Future<List<PageLoad>>> results = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < viewers; i++) {
        Instant first = start.plus(REFRESH.multipliedBy(i).dividedBy(viewers));
        results.add(threads.submit(() -> watch(first)));
      }
      Thread.sleep(planned);
    }
    double otherNanos = otherCores * (double) Duration.between(start, Instant.now()).toNanos();
    double usedNanos = (double) server.process().cpuTime().minus(before).nanos() - otherNanos;
    results.forEach(result ->
        Futures.getUnchecked(result).forEach(load -> loads.add(viewers + " at once", load)));
    return usedNanos / (double) planned.toNanos();
  }

  /** Loads the page as one viewer. */
  List<PageLoad> watch(Instant first) throws InterruptedException {
    List<PageLoad> loads = new ArrayList<>();
    try (PageReplay replay = new PageReplay(server.queryPort(), token)) {
      for (int i = 0; i < refreshes; i++) {
        Thread.sleep(Duration.between(Instant.now(), first.plus(REFRESH.multipliedBy(i))));
        loads.add(replay.loadAt(page, Instant.now()));
      }
    }
    return loads;
  }
}
