package io.heliograph.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.RetentionExtension;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.tracestore.catalogue.ServiceCount;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Everything for 7 days, then failed and slow traces and 1% of the rest for 90 days, against
 * everything for 90 days. The long form simulates all days. The short form simulates one thinned
 * day, and extrapolates.
 */
class ThinnedDiskTest {

  private static final int DAYS = Integer.getInteger("heliograph.test.days", Rounds.of(1, 90));
  private static final int TRACES_PER_HOUR =
      Integer.getInteger("heliograph.test.tracesPerHour", 1_000);
  private static final int WHOLE_DAYS = 7;
  private static final int ALL_DAYS = 90;
  private static final Duration HOUR = Duration.ofHours(1);
  private static final List<String> SIGNALS = List.of("traces", "logs");

  @TempDir Path directory;

  @Test
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  @SuppressWarnings("SystemOut") // The figures are published.
  @Tag("slow")
  void ninetyDays_takeAtMost15PercentOfTheDisk() throws IOException {
    try (QueryFixture server = AnalysisFixture.server(directory)) {
      ShopTraffic traffic = new ShopTraffic(Seeds.random("ThinnedDiskTest"));
      long start = fill(server, traffic);
      AnalysisFixture.rollUp(server);
      List<Long> before = List.of(sizeBytes("traces"), sizeBytes("logs"));
      List<ServiceCount> services = services(server);

      int thinnedDays = DAYS > WHOLE_DAYS ? DAYS - WHOLE_DAYS : DAYS;
      ThinnedServer.decide(server, start + Duration.ofDays(thinnedDays).toNanos(), traffic.rule());
      long traces = 24L * TRACES_PER_HOUR * thinnedDays;
      List<Double> nanosPerRow =
          List.of(
              cpuNanos(() -> ThinnedServer.thinSpans(server))
                  / (traces * ShopTraffic.SPANS_PER_TRACE),
              cpuNanos(() -> ThinnedServer.thinRecords(server))
                  / (traces * ShopTraffic.RECORDS_PER_TRACE));
      AnalysisFixture.rollUp(server);

      assertThat(services(server)).isEqualTo(services);

      for (int i = 0; i < SIGNALS.size(); i++) {
        double wholeDay = (double) before.get(i) / DAYS;
        double thinnedDay =
            (sizeBytes(SIGNALS.get(i)) - (DAYS - thinnedDays) * wholeDay) / thinnedDays;
        double share = (WHOLE_DAYS + (ALL_DAYS - WHOLE_DAYS) * thinnedDay / wholeDay) / ALL_DAYS;
        System.out.printf(
            "%s: %.0f bytes per day, %.0f when thinned; 90 days take %.1f%%; %.2f CPU s per million rows%n",
            SIGNALS.get(i), wholeDay, thinnedDay, 100 * share, nanosPerRow.get(i) / 1e3);
        assertThat(share).as(SIGNALS.get(i)).isBetween(0.09, 0.15);
      }
    }
  }

  /** Returns the time of the first request. */
  private static long fill(QueryFixture server, ShopTraffic traffic) {
    server.clock.advance(
        Duration.ofNanos(HOUR.toNanos() - server.clock.unixNanos() % HOUR.toNanos()));
    long start = server.clock.unixNanos();
    server.enqueue(
        new RetentionExtension(
                Signal.TRACES, QueryFixture.TENANT, Duration.ofDays(ALL_DAYS), List.of())
            .frame(start));
    for (int hour = 0; hour < 24 * DAYS; hour++) {
      long now = server.clock.unixNanos();
      ShopTraffic.Requests requests =
          traffic.next(new TimeRange(now - HOUR.toNanos(), now), TRACES_PER_HOUR);
      server.send(Signal.TRACES, QueryFixture.TENANT, requests.spans());
      server.send(Signal.LOGS, QueryFixture.TENANT, requests.records());
      ThinnedServer.pass(server, HOUR);
    }
    return start;
  }

  private static List<ServiceCount> services(QueryFixture server) {
    try (SearchBudget budget =
        SearchBudget.unlimited(new MemoryBudget(1 << 28), System::nanoTime)) {
      return server
          .shards()
          .local()
          .traces()
          .services(TenantScope.all(QueryFixture.TENANT), TimeRange.ALL, budget)
          .entries();
    }
  }

  private static double cpuNanos(Runnable work) {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long start = threads.getCurrentThreadCpuTime();
    work.run();
    return (double) (threads.getCurrentThreadCpuTime() - start);
  }

  /** All files of a store, with its indexes and rollups. */
  private long sizeBytes(String signal) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(file -> directory.relativize(file).toString().startsWith(signal))
          .filter(Files::isRegularFile)
          .mapToLong(file -> file.toFile().length())
          .sum();
    }
  }
}
