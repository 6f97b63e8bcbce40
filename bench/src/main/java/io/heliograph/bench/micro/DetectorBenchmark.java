package io.heliograph.bench.micro;

import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.Incident;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import io.heliograph.detection.detector.Detector;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Measures scoring and training on one ten-second step. 100 ms per step is 1% of a core. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(1)
@Warmup(iterations = 2, time = 2)
@Measurement(iterations = 5, time = 2)
public class DetectorBenchmark {

  private static final long MONDAY = 1_796_601_600L;

  /** The number of distinct steps, so that the input is not predictable. */
  private static final int STEPS = 64;

  private static final int OPERATIONS_PER_SERVICE = 10;

  @Param({"1000", "10000"})
  int operations = 1_000;

  private final List<List<Step.Counts>> counts = new ArrayList<>();
  private Detector detector = Detector.create(DetectorSettings.STANDARD);
  private int step;

  @Setup
  public void fill() {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < STEPS; i++) {
      List<Step.Counts> all = new ArrayList<>();
      for (int k = 0; k < operations; k++) {
        Operation operation =
            new Operation("service " + k / OPERATIONS_PER_SERVICE, "GET /" + k, "SPAN_KIND_SERVER");
        long spans = 20L + random.nextInt(20);
        double logs = spans * (3 + 0.2 * random.nextDouble());
        all.add(new Step.Counts(operation, spans, random.nextInt(2), logs));
      }
      counts.add(all);
    }
    detector = Detector.create(DetectorSettings.STANDARD);
    step = 0;
  }

  @Benchmark
  public List<Incident> step() {
    long now = MONDAY + (long) step * Step.SECONDS;
    return detector.step(new Step(now, counts.get(step++ % STEPS), List.of(), List.of()));
  }
}
