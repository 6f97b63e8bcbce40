package io.heliograph.bench.detection;

import static io.heliograph.bench.detection.FleetTimeline.DAY;
import static io.heliograph.bench.detection.FleetTimeline.END;
import static io.heliograph.bench.detection.FleetTimeline.HOUR;
import static io.heliograph.bench.detection.FleetTimeline.WEEK;
import static io.heliograph.bench.detection.FleetTimeline.WEEKS;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Adds events that must not alert to a fleet's plans, and records them. */
final class HarmlessEvents {

  /** Ten times a service's traffic, from step {@code start} to {@code end}. */
  record Spike(int service, int start, int end) {}

  final List<Spike> spikes = new ArrayList<>();
  final ListMultimap<Integer, Integer> deployedServicesByStep = ArrayListMultimap.create();

  /** Steps in which no telemetry arrives. */
  final BitSet missingSteps = new BitSet();

  private final Distributions random;

  HarmlessEvents(List<List<OperationPlan>> services, Distributions random) {
    this.random = random;
    List<OperationPlan> all = services.stream().flatMap(List::stream).toList();
    addHoliday(all);
    for (List<OperationPlan> service : services) {
      addDeploys(service);
      for (int week = 0; week < WEEKS; week++) {
        addSpike(service, week * WEEK);
        addRestarts(service, week * WEEK);
        addErrorBursts(service, week * WEEK);
      }
    }
    for (int week = 0; week < WEEKS; week++) {
      addIngestProblems(all, week * WEEK);
    }
  }

  private void addHoliday(List<OperationPlan> all) {
    int start = FleetTimeline.SCORED_FROM + DAY * (1 + random.below(4));
    for (int step = start; step < start + DAY; step++) {
      double depth = Math.min(1, Math.min(step - start, start + DAY - step) / (6.0 * HOUR));
      scaleTraffic(all, step, 1 - 0.45 * depth);
    }
  }

  /** On half of the working days: a slow first minute, then a slightly different duration. */
  private void addDeploys(List<OperationPlan> service) {
    for (int day = 0; day < END; day += DAY) {
      if (FleetTimeline.isWeekend(day) || random.below(2) != 0) {
        continue;
      }
      int start = day + 9 * HOUR + random.below(8 * HOUR);
      deployedServicesByStep.put(start, service.getFirst().service);
      double shift = 0.04 * random.normal();
      for (OperationPlan plan : service) {
        for (int step = start; step < END; step++) {
          plan.addedLogDuration[step] += shift;
        }
        for (int step = start; step < start + 6; step++) {
          plan.rateFactor[step] *= 0.75;
          plan.addedLogDuration[step] += 0.3;
          plan.addedErrorRatio[step] += 0.005;
        }
      }
    }
  }

  private void addSpike(List<OperationPlan> service, int week) {
    int start = week + random.below(WEEK - 400);
    int end = start + 120 + random.below(240);
    if (random.below(2) != 0) {
      return;
    }
    for (OperationPlan plan : service) {
      for (int step = start; step < end; step++) {
        plan.rateFactor[step] *= 1 + 9 * Math.min(1, (step - start + 1) / 6.0);
        plan.addedLogDuration[step] += 0.03;
      }
    }
    spikes.add(new Spike(service.getFirst().service, start, end));
  }

  private void addRestarts(List<OperationPlan> service, int week) {
    for (int i = 0; i < 2; i++) {
      scaleTraffic(service, week + random.below(WEEK), 0.3);
    }
  }

  private void addErrorBursts(List<OperationPlan> service, int week) {
    for (int i = 0; i < 5; i++) {
      int start = week + random.below(WEEK - 3);
      OperationPlan plan = service.get(random.below(service.size()));
      for (int step = start; step <= start + random.below(2); step++) {
        plan.addedErrorRatio[step] += 0.05;
      }
    }
  }

  /** Five minutes without telemetry, and three times three minutes with a fifth of it late. */
  private void addIngestProblems(List<OperationPlan> all, int week) {
    int outage = week + random.below(WEEK - 60);
    missingSteps.set(outage, outage + 30);
    for (int i = 0; i < 3; i++) {
      int start = week + random.below(WEEK - 60);
      for (int step = start; step < start + 18; step++) {
        scaleTraffic(all, step, 0.8);
      }
    }
  }

  private static void scaleTraffic(List<OperationPlan> plans, int step, double factor) {
    for (OperationPlan plan : plans) {
      plan.rateFactor[step] *= factor;
    }
  }
}
