package io.heliograph.bench.detection;

import com.google.common.collect.Lists;
import io.heliograph.bench.detection.OperationSamples.ServiceNoise;
import io.heliograph.detection.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Four weeks of twelve services that call each other, with faults and harmless events. */
final class Fleet {

  private static final int SERVICES = 12;

  /** The traffic of a service's operations, relative to the busiest. */
  private static final double[] OPERATION_TRAFFIC = {1, 0.3, 0.08};

  private final long seed;
  private final HarmlessEvents events;
  private final GroundTruth truth;
  private final List<OperationSamples> operations = new ArrayList<>();

  /**
   * @param isHarsh breaks the model's assumptions about noise, without adding faults
   */
  Fleet(long seed, boolean isHarsh) {
    this.seed = seed;
    Distributions random = new Distributions(seed);
    FleetCallTree calls = FleetCallTree.random(SERVICES, random);
    List<List<OperationPlan>> services =
        IntStream.range(0, SERVICES).mapToObj(service -> plan(service, random)).toList();
    events = new HarmlessEvents(services, random);
    truth =
        new GroundTruth(
            calls,
            services.stream().map(service -> service.getFirst().callsPerSecond).toList(),
            FaultInjection.inject(services, calls, random),
            events.spikes);
    List<ServiceNoise> noise =
        Stream.generate(() -> new ServiceNoise(random)).limit(SERVICES).toList();
    for (List<OperationPlan> service : services) {
      for (OperationPlan plan : service) {
        operations.add(
            new OperationSamples(
                plan, noise.get(plan.service), events.missingSteps, isHarsh, random));
      }
    }
  }

  private static List<OperationPlan> plan(int service, Distributions random) {
    double callsPerSecond = Math.exp(Math.log(0.1) + random.uniform() * Math.log(3000));
    double weekendFactor = 0.35 + 0.65 * random.uniform();
    double amplitude = 0.2 + 0.6 * random.uniform();
    return IntStream.range(0, OPERATION_TRAFFIC.length)
        .mapToObj(i ->
            new OperationPlan(
                service,
                i,
                callsPerSecond * OPERATION_TRAFFIC[i],
                weekendFactor,
                amplitude,
                random))
        .toList();
  }

  static String serviceName(int service) {
    return "s" + service;
  }

  /** An alert without a service counts as one of the root. */
  static int serviceNumber(String name) {
    return name.isEmpty() ? 0 : Integer.parseInt(name.substring(1));
  }

  GroundTruth truth() {
    return truth;
  }

  /**
   * Supplies the steps in time order, except those without telemetry.
   *
   * @param hasFeatures false for only the three columns of released feature files
   * @param end the step at which to stop
   */
  void forEachStep(boolean hasFeatures, int end, Consumer<Step> consumer) {
    Distributions random = new Distributions(-seed);
    DurationSamples durations = new DurationSamples(random);
    List<ServiceFeatures> features =
        IntStream.range(0, SERVICES)
            .mapToObj(one ->
                new ServiceFeatures(
                    serviceName(one), serviceName(truth.calls().callers().get(one)), random))
            .toList();
    List<Step.Call> calls =
        IntStream.range(1, SERVICES)
            .mapToObj(callee ->
                new Step.Call(
                    serviceName(truth.calls().callers().get(callee)), serviceName(callee)))
            .toList();
    List<Step.Deploy> deploys = new ArrayList<>();
    for (int step = 0; step < end; step++) {
      for (int service : events.deployedServicesByStep.get(step)) {
        deploys.add(new Step.Deploy(serviceName(service), "version " + step));
        features.get(service).deploy(step);
      }
      if (!events.missingSteps.get(step)) {
        List<Step.Counts> counts = new ArrayList<>();
        for (OperationSamples operation : operations) {
          counts.add(
              hasFeatures
                  ? operation.countsWithHistogram(step, durations, random)
                  : operation.counts(step));
        }
        Step basic = new Step(FleetTimeline.unixSeconds(step), counts, calls, deploys);
        consumer.accept(hasFeatures ? withFeatures(basic, step, features) : basic);
        deploys.clear();
      }
    }
  }

  private static Step withFeatures(Step basic, int step, List<ServiceFeatures> features) {
    List<Step.Counts> counts = new ArrayList<>(basic.counts());
    List<Step.Usage> usages = new ArrayList<>();
    List<List<Step.Counts>> byService = Lists.partition(basic.counts(), OPERATION_TRAFFIC.length);
    for (int service = 0; service < SERVICES; service++) {
      Step.Counts total = byService.get(service).stream().reduce(Step.Counts::plus).orElseThrow();
      counts.addAll(features.get(service).counts(step, total));
      usages.addAll(features.get(service).usages(step));
    }
    return basic.with(counts, usages);
  }
}
