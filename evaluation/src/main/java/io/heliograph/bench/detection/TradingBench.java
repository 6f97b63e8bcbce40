package io.heliograph.bench.detection;

import com.google.common.collect.ImmutableMap;
import io.heliograph.bench.detection.TradingFirm.Slowdown;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.ServiceAlert;
import io.heliograph.detection.Step;
import io.heliograph.detection.calendar.BusinessCalendar;
import io.heliograph.detection.calendar.Closure;
import io.heliograph.detection.detector.Replay;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Measures detection on the faults and the calendar of a {@link TradingFirm}. */
record TradingBench(long seed, DetectorSettings settings) {

  private static final int FAULT_SECONDS = 1_800;
  private static final int TRAINING_DAYS = 14;
  private static final double QUIET_NIGHT = 0.01;
  private static final Slowdown NONE = new Slowdown(0, 1, 0);
  private static final BusinessCalendar NO_CLOSURES =
      new BusinessCalendar(TradingFirm.ZONE, List.of());
  private static final LocalDate FAULTS_MONDAY = LocalDate.of(2026, 1, 5);
  private static final List<String> FLEET = List.of("gateway", "risk", "venue");

  /** Each is a service of its own. */
  private static final ImmutableMap<String, Slowdown> FAULTS =
      ImmutableMap.of(
          "tenfold p99: 1.5 % of calls 30 times slower", new Slowdown(0.015, 30, 0),
          "all calls 1.8 times slower at 0.2 ms", new Slowdown(1, 1.8, 0),
          "one instance of ten twice as slow", new Slowdown(0.1, 2, 10));

  /** The counts of a step, given the calls that a service expects. */
  private interface Scenario {
    List<Step.Counts> counts(long unixSeconds, double calls);
  }

  List<Section> run() {
    List<Figure> faults = new ArrayList<>(faults("all signals", true));
    faults.addAll(faults("released feature files", false));
    List<Figure> days = new ArrayList<>(calendar("a call per 100 s at night", QUIET_NIGHT));
    days.addAll(calendar("a call per second at night", 1));
    return List.of(
        new Section(
            "Trading faults",
            faults,
            List.of(
                "Generated: trading from 09:30 to 16:00 in New York, 50 to 150 calls per second. After two weeks of training, each fault is injected for 30 minutes on ten trading days.",
                "Released feature files have only calls, errors and the sum of log durations.")),
        new Section(
            "Trading calendar",
            days,
            List.of(
                "Three services, with the time zone, the holiday and the short day declared. Each period begins after two weeks of training.")));
  }

  private List<Figure> faults(String subject, boolean hasFeatures) {
    List<Long> starts = faultStarts();
    LongPredicate isFaulty =
        now -> starts.stream().anyMatch(start -> now >= start && now < start + FAULT_SECONDS);
    TradingFirm firm = new TradingFirm(NO_CLOSURES, QUIET_NIGHT, hasFeatures, seed);
    List<ServiceAlert> slow =
        replay(
            firm,
            NO_CLOSURES,
            FAULTS_MONDAY,
            28,
            (now, calls) -> {
              List<Step.Counts> counts = new ArrayList<>();
              boolean isOn = isFaulty.test(now);
              FAULTS.forEach((name, fault) ->
                  counts.addAll(firm.counts(name, calls, isOn ? fault : fault.healthy())));
              return counts;
            });
    List<ServiceAlert> silent = replay(firm, NO_CLOSURES, FAULTS_MONDAY, 28, fleet(firm, isFaulty));
    List<Figure> figures = new ArrayList<>();
    for (String name : FAULTS.keySet()) {
      List<ServiceAlert> serviceAlerts =
          slow.stream().filter(alert -> alert.service().equals(name)).toList();
      figures.addAll(found(subject, name, starts, serviceAlerts));
    }
    figures.addAll(found(subject, "total silence", starts, silent));
    long others =
        Stream.concat(slow.stream(), silent.stream())
            .filter(alert -> !isFaulty.test(alert.openedUnixSeconds()))
            .count();
    figures.add(Figure.of(subject, "other alerts in 12 service-weeks", (double) others, "count"));
    return figures;
  }

  /** One per trading day, at different times between 10:00 and 15:30. */
  private static List<Long> faultStarts() {
    List<LocalDate> days =
        FAULTS_MONDAY
            .plusDays(TRAINING_DAYS)
            .datesUntil(FAULTS_MONDAY.plusDays(28))
            .filter(day -> day.getDayOfWeek().compareTo(DayOfWeek.SATURDAY) < 0)
            .toList();
    return IntStream.range(0, days.size())
        .mapToObj(i -> TradingFirm.unixSeconds(days.get(i), 36_000 + i * 7 % 10 * 1_980))
        .toList();
  }

  private static List<Figure> found(
      String subject, String fault, List<Long> starts, List<ServiceAlert> alerts) {
    int[] delays =
        starts.stream()
            .flatMapToInt(start -> AlertScore.delay(alerts, start, start + FAULT_SECONDS).stream())
            .sorted()
            .toArray();
    return List.of(
        Figure.of(subject, fault, delays.length, "of 10").withTarget("at least 9"),
        Figure.of(subject, fault + ": median delay", AlertScore.median(delays), "s"));
  }

  private List<Figure> calendar(String subject, double idlePerSecond) {
    LocalDate thanksgiving = LocalDate.of(2026, 11, 26);
    BusinessCalendar declared =
        new BusinessCalendar(
            TradingFirm.ZONE,
            List.of(
                Closure.holiday(thanksgiving, "Thanksgiving"),
                new Closure(thanksgiving.plusDays(1), 13 * 60, Closure.DAY_MINUTES, "short day")));
    TradingFirm autumnFirm = new TradingFirm(declared, idlePerSecond, true, seed);
    List<ServiceAlert> autumn =
        replay(autumnFirm, declared, LocalDate.of(2026, 10, 12), 51, fleet(autumnFirm, _ -> false));
    LocalDate noOrders = LocalDate.of(2026, 3, 24);
    BusinessCalendar undeclared =
        new BusinessCalendar(TradingFirm.ZONE, List.of(Closure.holiday(noOrders, "")));
    TradingFirm springFirm = new TradingFirm(undeclared, idlePerSecond, true, seed);
    List<ServiceAlert> spring =
        replay(
            springFirm, NO_CLOSURES, LocalDate.of(2026, 2, 16), 37, fleet(springFirm, _ -> false));
    long open = TradingFirm.unixSeconds(noOrders, 34_200);
    return List.of(
        alerts(
            subject,
            "clocks go forward, and two weeks after",
            spring,
            LocalDate.of(2026, 3, 8),
            16),
        alerts(
            subject, "clocks go back, and two weeks after", autumn, LocalDate.of(2026, 11, 1), 16),
        alerts(subject, "holiday", autumn, thanksgiving, 1),
        alerts(subject, "short day, and four days after", autumn, thanksgiving.plusDays(1), 5),
        Figure.of(
                subject,
                "trading day without orders: delay",
                AlertScore.median(AlertScore.delay(spring, open, open + 23_400).stream().toArray()),
                "s")
            .withTarget("an incident"));
  }

  private static Figure alerts(
      String subject, String period, List<ServiceAlert> alerts, LocalDate first, int days) {
    long from = TradingFirm.unixSeconds(first, 0);
    long until = TradingFirm.unixSeconds(first.plusDays(days), 0);
    long count =
        alerts.stream()
            .filter(alert -> alert.openedUnixSeconds() >= from && alert.openedUnixSeconds() < until)
            .count();
    return Figure.of(subject, period, (double) count, "alerts").withTarget("0");
  }

  private static Scenario fleet(TradingFirm firm, LongPredicate isSilent) {
    return (now, calls) ->
        FLEET.stream()
            .flatMap(service -> firm.counts(service, isSilent.test(now) ? 0 : calls, NONE).stream())
            .toList();
  }

  /** As in a feature file, a step without calls is omitted. */
  private List<ServiceAlert> replay(
      TradingFirm firm, BusinessCalendar calendar, LocalDate monday, int days, Scenario scenario) {
    List<Step.Call> calls =
        List.of(new Step.Call("gateway", "risk"), new Step.Call("gateway", "venue"));
    Replay replay =
        new Replay(settings, calendar, TradingFirm.unixSeconds(monday.plusDays(TRAINING_DAYS), 0));
    for (LocalDate date : monday.datesUntil(monday.plusDays(days)).toList()) {
      long end = TradingFirm.unixSeconds(date.plusDays(1), 0);
      for (long now = TradingFirm.unixSeconds(date, 0); now < end; now += Step.SECONDS) {
        List<Step.Counts> counts = scenario.counts(now, firm.calls(date, now));
        if (!counts.isEmpty()) {
          replay.step(new Step(now, counts, calls, List.of()));
        }
      }
    }
    return replay.alerts();
  }
}
