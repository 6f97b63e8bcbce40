package io.heliograph.bench.firm;

import com.google.common.collect.Streams;
import io.heliograph.bench.pages.Chromium;
import io.heliograph.bench.pages.PageLoads;
import io.heliograph.bench.pages.PageReplay;
import io.heliograph.bench.pages.RecordedPage;
import io.heliograph.bench.process.DirectoryTree;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import io.heliograph.bench.result.Verdict;
import io.heliograph.demo.fleet.FleetSimulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Moves a server through weeks. Deploys never stop, but the firm sends for only one minute in every
 * six hours, and the clock skips the rest. Confined to one thread.
 */
final class Ageing {
  private static final int BURSTS_PER_DAY = 4;
  private static final int INTERVALS_PER_BURST = 12;

  /** Metrics expire after 30 days, so nothing should grow from this day on. */
  private static final int LEVEL_DAY = 31;

  private static final int GROWTH_PERCENT_MAX = 5;
  private static final List<String> PAGES =
      List.of(
          "/",
          "/services",
          "/map",
          "/traces",
          "/logs",
          "/errors",
          "/hosts",
          "/alerts",
          "/incidents",
          "/slos",
          "/services?from=now-7d&to=now");

  private final Firm firm;
  private final SkippingServer clock;
  private final Map<Integer, List<Figure>> resources = new TreeMap<>();
  private final List<Figure> pageTimes = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final Verdict verdict = new Verdict();

  Ageing(Firm firm, SkippingServer clock) {
    this.firm = firm;
    this.clock = clock;
  }

  Verdict run(int days, Chromium chromium, Duration pageBound)
      throws IOException, InterruptedException {
    List<RecordedPage> pages =
        chromium
            .session("all", firm.api.token())
            .recordOnly(
                firm.api.url(),
                PAGES.stream().map(path -> new Chromium.Search(path, path)).toList());
    firm.stopLoad();
    Instant start = firm.load.time();
    for (int day = 1; day <= days; day++) {
      for (int i = 1; i <= BURSTS_PER_DAY; i++) {
        sendBurst(
            start
                .plus(Duration.ofDays(day - 1))
                .plus(Duration.ofDays(i).dividedBy(BURSTS_PER_DAY)));
      }
      firm.report("day " + day);
      if (day == 1 || day % 7 == 0 || day == LEVEL_DAY || day == days) {
        loadPages("day " + day, pages, pageBound);
        resources.put(day, measureResources("day " + day));
      }
    }
    Streams.forEachPair(
        resources.getOrDefault(LEVEL_DAY, List.of()).stream().filter(_ -> days > LEVEL_DAY),
        resources.getOrDefault(days, List.of()).stream(),
        (level, last) ->
            verdict.atMost(
                "growth after day " + LEVEL_DAY + ", " + last.measure(),
                100 * (last.value() / level.value() - 1),
                "%",
                GROWTH_PERCENT_MAX));
    verdict.addDetails(
        new Section(
            "Resources", resources.values().stream().flatMap(List::stream).toList(), List.of()));
    verdict.addDetails(new Section("Pages", pageTimes, notes));
    return verdict;
  }

  private void sendBurst(Instant start) throws IOException, InterruptedException {
    firm.load.skipTo(start);
    for (int i = 0; i < INTERVALS_PER_BURST; i++) {
      clock.skipTo(firm.load.time().plus(FleetSimulation.INTERVAL));
      firm.load.send(INTERVALS_PER_BURST, true);
    }
    firm.awaitCaughtUp();
  }

  private void loadPages(String column, List<RecordedPage> pages, Duration bound)
      throws InterruptedException {
    PageLoads loads = new PageLoads();
    try (PageReplay replay = new PageReplay(firm.api.url(), firm.api.token())) {
      for (RecordedPage page : pages) {
        loads.add(page.name(), replay.loadAt(page, clock.instant()));
      }
    }
    verdict.atMost(
        "slowest page, " + column,
        loads.slowestMedianMillis(loads.pages()),
        "ms",
        bound.toMillis());
    pageTimes.addAll(loads.maxima(column));
    notes.addAll(loads.notes(column));
  }

  private List<Figure> measureResources(String column) throws IOException, InterruptedException {
    return List.of(
        Figure.of(column, "live heap", firm.liveHeapMegabytes(column.replace(' ', '-')), "MB"),
        Figure.of(column, "threads", entriesOf("task"), ""),
        Figure.of(column, "open files", entriesOf("fd"), ""),
        Figure.of(column, "stores on disk", firm.api.metric("store_size_bytes") / 1e6, "MB"),
        Figure.of(
            column,
            "data directory",
            DirectoryTree.sizeBytes(firm.directory.resolve("data")) / 1e6,
            "MB"));
  }

  private double entriesOf(String directory) throws IOException {
    try (Stream<Path> entries =
        Files.list(Path.of("/proc/" + firm.server.process().pid(), directory))) {
      return (double) entries.count();
    }
  }
}
