package io.heliograph.bench.fullload;

import io.heliograph.bench.process.MeasuredProcess;
import io.heliograph.bench.process.ProcFile;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A process's CPU time and memory, sampled 60 times per minute. Immutable.
 *
 * @param cores the mean number of busy cores in each minute
 * @param stolenCores the same for the cores that the hypervisor gave to other machines
 * @param megabytes the peak RSS without mapped files in each minute
 */
record ResourceUse(List<Double> cores, List<Double> stolenCores, List<Double> megabytes) {

  private static final int SAMPLES = 60;

  /** Samples until {@code isOver}; the last minute can be shorter. */
  static ResourceUse measure(MeasuredProcess process, Duration minute, BooleanSupplier isOver)
      throws IOException, InterruptedException {
    List<Double> cores = new ArrayList<>();
    List<Double> stolenCores = new ArrayList<>();
    List<Double> megabytes = new ArrayList<>();
    do {
      long startNanos = System.nanoTime();
      long cpuNanos = process.cpuNanos();
      long stolenNanos = ProcFile.stolenNanos();
      double peak = 0;
      do {
        Thread.sleep(minute.dividedBy(SAMPLES));
        process.requireAlive();
        peak = Math.max(peak, process.anonymousMegabytes());
      } while (System.nanoTime() - startNanos < minute.toNanos() && !isOver.getAsBoolean());
      double nanos = (double) (System.nanoTime() - startNanos);
      cores.add((process.cpuNanos() - cpuNanos) / nanos);
      stolenCores.add((ProcFile.stolenNanos() - stolenNanos) / nanos);
      megabytes.add(peak);
      System.err.printf(
          "full-load: minute %d: %.2f cores, %.0f MB%n", cores.size(), cores.getLast(), peak);
    } while (!isOver.getAsBoolean());
    return new ResourceUse(List.copyOf(cores), List.copyOf(stolenCores), List.copyOf(megabytes));
  }

  double peakMegabytes() {
    return Collections.max(megabytes);
  }

  /** The percentage by which the last third of the run raised the peak. */
  double lateGrowthPercent() {
    int early = Math.ceilDiv(2 * megabytes.size(), 3);
    return 100 * (peakMegabytes() / Collections.max(megabytes.subList(0, early)) - 1);
  }

  Section section() {
    List<Figure> figures = new ArrayList<>();
    for (int i = 0; i < cores.size(); i++) {
      String minute = "minute " + (i + 1);
      figures.add(Figure.of("cores", minute, cores.get(i), ""));
      figures.add(Figure.of("stolen cores", minute, stolenCores.get(i), ""));
      figures.add(Figure.of("RSS without mapped files, MB", minute, megabytes.get(i), ""));
    }
    return new Section("CPU and memory", figures, List.of());
  }
}
