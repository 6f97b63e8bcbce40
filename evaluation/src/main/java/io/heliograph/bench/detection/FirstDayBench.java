package io.heliograph.bench.detection;

import io.heliograph.bench.detection.TradingFirm.Slowdown;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import io.heliograph.detection.calendar.BusinessCalendar;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Measures the detection of gross failures, and the false incidents of a tenant's first day. */
public final class FirstDayBench {

  private static final int DAYS = 5;
  private static final LocalDate MONDAY = LocalDate.of(2026, 1, 5);
  private static final Slowdown HEALTHY = new Slowdown(0, 1, 0);
  private static final Operation CONSUMER = new Operation("booking", "fills", "SPAN_KIND_CONSUMER");
  private static final List<String> FIRM = List.of("gateway", "risk", "venue", CONSUMER.service());

  private FirstDayBench() {}

  /** Takes about a minute per seed. */
  public static Section run(List<Long> seeds, DetectorSettings settings) {
    FirstDayScore fleets = new FirstDayScore(settings);
    FirstDayScore harsh = new FirstDayScore(settings);
    FirstDayScore firms = new FirstDayScore(settings);
    for (long seed : seeds) {
      addFleet(fleets, new Fleet(seed, false), DAYS);
      addFleet(harsh, new Fleet(seed, true), DAYS);
      addFirm(firms, seed, seed % 2 == 0 ? 0.01 : 1, DAYS);
    }
    List<Figure> figures = new ArrayList<>(fleets.figures("fleets"));
    figures.addAll(harsh.figures("fleets with harsh noise"));
    figures.addAll(firms.figures("trading firm"));
    return new Section(
        "First day",
        figures,
        List.of(
            "All data is generated. New tenants start at different times of a healthy working week, without a calendar. Their calls are ten times slower at first, and warm up within about two minutes.",
            "A fault begins after 15 minutes, in one service of a tenant of its own. It counts as detected if that service alerts within two minutes."));
  }

  static void addFleet(FirstDayScore score, Fleet fleet, int days) {
    List<String> services =
        IntStream.range(0, fleet.truth().calls().services()).mapToObj(Fleet::serviceName).toList();
    fleet.forEachStep(true, days * FleetTimeline.DAY, score.newTenants(services, 19));
  }

  /**
   * The gateway calls two services, and sends messages to a third.
   *
   * @param idlePerSecond the calls outside trading hours
   */
  static void addFirm(FirstDayScore score, long seed, double idlePerSecond, int days) {
    TradingFirm firm =
        new TradingFirm(
            new BusinessCalendar(TradingFirm.ZONE, List.of()), idlePerSecond, true, seed);
    List<Step.Call> calls =
        FIRM.stream().skip(1).map(callee -> new Step.Call(FIRM.getFirst(), callee)).toList();
    FirstDayScore.NewTenants tenants = score.newTenants(FIRM, 5);
    for (LocalDate date : MONDAY.datesUntil(MONDAY.plusDays(days)).toList()) {
      long end = TradingFirm.unixSeconds(date.plusDays(1), 0);
      for (long now = TradingFirm.unixSeconds(date, 0); now < end; now += Step.SECONDS) {
        double expected = firm.calls(date, now);
        List<Step.Counts> counts =
            FIRM.stream()
                .flatMap(service -> firm.counts(service, expected, HEALTHY).stream())
                .map(FirstDayBench::withKind)
                .toList();
        tenants.accept(new Step(now, counts, calls, List.of()));
      }
    }
  }

  private static Step.Counts withKind(Step.Counts one) {
    return one.operation().service().equals(CONSUMER.service())
        ? new Step.Counts(CONSUMER, one.spans(), one.errors(), one.sumLogMillis(), one.durations())
        : one;
  }
}
