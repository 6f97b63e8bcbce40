package io.heliograph.bench.detection;

import static io.heliograph.bench.detection.FleetTimeline.DAY;
import static io.heliograph.bench.detection.FleetTimeline.HOUR;

import io.heliograph.detection.Operation;
import io.heliograph.detection.Operation.Role;
import io.heliograph.detection.Step;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates the healthy but noisy signals of a fleet's service beyond its operations: instances,
 * calls, error patterns and memory. They have no faults of their own, so they can only add false
 * alerts.
 */
final class ServiceFeatures {

  private static final int INSTANCES = 3;
  private static final double MEMORY = Math.exp(-1 / 45.0);

  private final String service;
  private final Distributions random;
  private final Operation database;
  private final Operation network;
  private final Operation failures;
  private final Operation bursts;
  private final Operation job;
  private final Operation heap;
  private final int jobStart;
  private final double heapLevel;
  private final Operation[] instances = new Operation[INSTANCES];
  private final double[] instanceOffsets = new double[INSTANCES];

  private double drift;
  private double garbage;
  private int burstEnd;
  private double burstSize;

  ServiceFeatures(String service, String caller, Distributions random) {
    this.service = service;
    this.random = random;
    database = Role.CALL.of(service, "database");
    network = Role.NETWORK.of(service, caller);
    failures = Role.ERROR_PATTERN.of(service, "request failed");
    bursts = Role.ERROR_PATTERN.of(service, "connection reset");
    job = Role.ERROR_PATTERN.of(service, "record skipped");
    heap = Role.RESOURCE.of(service, "heap");
    jobStart = random.below(DAY - HOUR);
    heapLevel = 0.3 + 0.35 * random.uniform();
    deploy(0);
  }

  /** Replaces all instances. The new ones differ in speed by about 10%. */
  void deploy(int step) {
    for (int i = 0; i < INSTANCES; i++) {
      instances[i] = Role.INSTANCE.of(service, "pod-" + step + "-" + i);
      instanceOffsets[i] = 0.1 * random.normal();
    }
  }

  /**
   * @param total the sum of the service's operations in the step
   */
  List<Step.Counts> counts(int step, Step.Counts total) {
    List<Step.Counts> counts = new ArrayList<>();
    int calls = (int) total.spans();
    drift = MEMORY * drift + Math.sqrt(1 - MEMORY * MEMORY) * random.normal();
    if (calls > 0) {
      addInstances(total, counts);
      counts.add(calls(database, calls, random.binomial(calls, 0.001), 0.05 * drift));
      counts.add(calls(network, calls, 0, -1 + 0.15 * drift));
    }
    addErrorPatterns(step, total, counts);
    return counts;
  }

  private Step.Counts calls(Operation operation, int calls, int errors, double meanLogMillis) {
    double noise = 0.8 * Math.sqrt(calls) * random.normal();
    return new Step.Counts(operation, calls, errors, calls * meanLogMillis + noise);
  }

  private void addInstances(Step.Counts total, List<Step.Counts> counts) {
    int callsLeft = (int) total.spans();
    int errorsLeft = (int) total.errors();
    double mean = total.sumLogMillis() / total.spans();
    for (int i = 0; i < INSTANCES && callsLeft > 0; i++) {
      int calls = random.binomial(callsLeft, 1.0 / (INSTANCES - i));
      int errors = Math.min(calls, random.binomial(errorsLeft, (double) calls / callsLeft));
      counts.add(calls(instances[i], calls, errors, mean + instanceOffsets[i]));
      callsLeft -= calls;
      errorsLeft -= errors;
    }
  }

  /** A record per failed call, ten bursts and five new patterns per day, and a daily job. */
  private void addErrorPatterns(int step, Step.Counts total, List<Step.Counts> counts) {
    addPattern(failures, total.errors(), counts);
    if (random.below(DAY) < 10) {
      burstEnd = step + 1 + random.below(6);
      burstSize = Math.exp(6 * random.uniform());
    }
    addPattern(bursts, random.poisson(step < burstEnd ? burstSize : 0.01), counts);
    int inJob = step % DAY - jobStart;
    addPattern(job, inJob >= 0 && inJob < 60 ? random.poisson(20) : 0, counts);
    if (random.below(DAY) < 5) {
      addPattern(
          Role.ERROR_PATTERN.of(service, "rare " + random.below(3)), 1 + random.below(50), counts);
    }
  }

  private static void addPattern(Operation pattern, long count, List<Step.Counts> counts) {
    if (count > 0) {
      counts.add(new Step.Counts(pattern, count, 0, 0));
    }
  }

  /** Once per minute: a daily cycle, plus garbage that grows for about two hours. */
  List<Step.Usage> usages(int step) {
    if (step % 6 != 0) {
      return List.of();
    }
    garbage = garbage > 0.15 ? 0 : garbage + 0.0025 * random.uniform();
    return List.of(
        new Step.Usage(heap, heapLevel + garbage + 0.08 * Math.sin(2 * Math.PI * step / DAY)));
  }
}
