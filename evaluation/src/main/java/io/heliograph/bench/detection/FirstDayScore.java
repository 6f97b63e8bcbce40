package io.heliograph.bench.detection;

import com.google.common.collect.Lists;
import io.heliograph.bench.result.Figure;
import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.Step;
import io.heliograph.detection.calendar.BusinessCalendar;
import io.heliograph.detection.detector.Replay;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Starts new tenants on healthy steps, injects faults into some, and scores their incidents. */
final class FirstDayScore {

  private static final int HISTORY_STEPS = 90;
  private static final int FAULT_STEPS = 12;
  private static final int DAY_SECONDS = 86_400;

  /** The log of the slowdown in a tenant's first step, and the time constant of its decay. */
  private static final double WARM_UP_SLOWDOWN = Math.log(10);

  private static final double WARM_UP_SECONDS = 40;

  /**
   * @param isBusy whether the fault affected at least one call per second
   */
  private record Outcome(GrossFault fault, boolean isBusy, OptionalInt delaySeconds) {}

  private final DetectorSettings settings;
  private final Distributions random = new Distributions(1);
  private final List<Outcome> outcomes = new ArrayList<>();
  private int serviceDays;
  private int falseIncidents;

  FirstDayScore(DetectorSettings settings) {
    this.settings = settings;
  }

  /**
   * @param hoursApart the time between the starts of the tenants without faults
   */
  NewTenants newTenants(List<String> services, int hoursApart) {
    return new NewTenants(services, hoursApart * 3_600L);
  }

  /** Takes healthy steps in time order. A tenant is scored only if they cover its whole period. */
  final class NewTenants implements Consumer<Step> {

    private final List<String> services;
    private final long secondsApart;
    private final Deque<Tenant> healthy = new ArrayDeque<>();
    private final List<Step> trial = new ArrayList<>();
    private long nextStartUnixSeconds;

    private NewTenants(List<String> services, long secondsApart) {
      this.services = services;
      this.secondsApart = secondsApart;
    }

    @Override
    public void accept(Step step) {
      long now = step.unixSeconds();
      if (now >= nextStartUnixSeconds) {
        healthy.add(new Tenant(now));
        nextStartUnixSeconds = now + secondsApart;
      }
      healthy.forEach(tenant -> tenant.step(step));
      if (now + Step.SECONDS >= healthy.getFirst().startUnixSeconds + DAY_SECONDS) {
        serviceDays += services.size();
        falseIncidents += healthy.removeFirst().replay.incidents().size();
      }
      trial.add(step);
      if (trial.size() == HISTORY_STEPS + FAULT_STEPS) {
        GrossFault[] faults = GrossFault.values();
        inject(
            trial,
            faults[random.below(faults.length)],
            services.get(random.below(services.size())));
        trial.clear();
      }
    }
  }

  /** A detector without history, whose services have just started. */
  private final class Tenant {

    final long startUnixSeconds;
    final Replay replay = new Replay(settings, BusinessCalendar.UTC, 0);

    Tenant(long startUnixSeconds) {
      this.startUnixSeconds = startUnixSeconds;
    }

    void step(Step step) {
      double age = (double) (step.unixSeconds() - startUnixSeconds) / WARM_UP_SECONDS;
      double factor = Math.exp(WARM_UP_SLOWDOWN * Math.exp(-age));
      replay.step(
          factor == 1
              ? step
              : step.with(
                  Lists.transform(step.counts(), one -> GrossFault.slower(one, factor)),
                  step.usages()));
    }
  }

  /** Does nothing if the fault would affect no call. */
  private void inject(List<Step> steps, GrossFault fault, String service) {
    Predicate<Step.Counts> isAffected =
        one -> one.operation().service().equals(service) && fault.affects(one.operation());
    List<Step> faulty = steps.subList(HISTORY_STEPS, steps.size());
    long calls =
        faulty.stream()
            .flatMap(step -> step.counts().stream())
            .filter(isAffected)
            .mapToLong(Step.Counts::spans)
            .sum();
    if (calls == 0) {
      return;
    }
    Tenant tenant = new Tenant(steps.getFirst().unixSeconds());
    steps.subList(0, HISTORY_STEPS).forEach(tenant::step);
    for (Step step : faulty) {
      List<Step.Counts> counts =
          step.counts().stream()
              .map(one -> isAffected.test(one) ? fault.apply(one, random) : one)
              .toList();
      tenant.step(step.with(counts, step.usages()));
    }
    long start = faulty.getFirst().unixSeconds();
    int seconds = FAULT_STEPS * Step.SECONDS;
    OptionalInt delay =
        AlertScore.delay(
            tenant.replay.alerts().stream().filter(one -> one.service().equals(service)).toList(),
            start,
            start + seconds);
    outcomes.add(new Outcome(fault, calls >= seconds, delay));
  }

  /** The fraction of the faults that were detected, of those with at least one call per second. */
  double busyRecall() {
    return recall(Outcome::isBusy);
  }

  double falseIncidentsPerService() {
    return (double) falseIncidents / serviceDays;
  }

  private double recall(Predicate<Outcome> filter) {
    return (double) delays(filter).length / outcomes.stream().filter(filter).count();
  }

  private int[] delays(Predicate<Outcome> filter) {
    return outcomes.stream()
        .filter(filter)
        .flatMapToInt(one -> one.delaySeconds().stream())
        .sorted()
        .toArray();
  }

  List<Figure> figures(String subject) {
    List<Figure> figures = new ArrayList<>();
    figures.add(Figure.of(subject, "faults", outcomes.size(), "count"));
    figures.add(Figure.of(subject, "recall", recall(_ -> true), "ratio"));
    figures.add(
        Figure.of(subject, "recall from 1 call/s", busyRecall(), "ratio")
            .withTarget("at least 0.8"));
    figures.add(Figure.of(subject, "recall below 1 call/s", recall(one -> !one.isBusy()), "ratio"));
    for (GrossFault fault : GrossFault.values()) {
      Predicate<Outcome> filter = one -> one.isBusy() && one.fault() == fault;
      if (outcomes.stream().anyMatch(filter)) {
        figures.add(Figure.of(subject, "from 1 call/s: " + fault.title, recall(filter), "ratio"));
      }
    }
    figures.add(Figure.of(subject, "median delay", AlertScore.median(delays(_ -> true)), "s"));
    figures.add(Figure.of(subject, "healthy first days of a service", serviceDays, "count"));
    figures.add(
        Figure.of(subject, "false incidents", falseIncidentsPerService(), "per service")
            .withTarget("at most 0.1"));
    return figures;
  }
}
