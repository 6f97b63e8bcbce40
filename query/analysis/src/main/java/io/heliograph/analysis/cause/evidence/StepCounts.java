package io.heliograph.analysis.cause.evidence;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** How often each execution of an operation took each of its most frequent steps. */
record StepCounts(List<SpanStep> steps, Compared<Row> rows) {

  private static final int STEPS_MAX = 48;

  /**
   * Enough to estimate any share that matters. Traces are in hash order, so the choice is random.
   */
  private static final int ROWS_MAX = 1_000;

  /**
   * @param counts the counts, indexed by step number
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Row(SpanNode span, int[] counts) {
    boolean has(int step) {
      return counts[step] > 0;
    }
  }

  static StepCounts of(Compared<Execution> all) {
    Compared<Execution> executions = all.limit(ROWS_MAX);
    Multiset<SpanStep> frequencies = LinkedHashMultiset.create();
    executions.now().forEach(execution -> frequencies.addAll(execution.steps()));
    executions.before().forEach(execution -> frequencies.addAll(execution.steps()));
    List<SpanStep> steps =
        Multisets.copyHighestCountFirst(frequencies).elementSet().stream()
            .limit(STEPS_MAX)
            .toList();
    Map<SpanStep, Integer> numbers = new HashMap<>();
    steps.forEach(step -> numbers.put(step, numbers.size()));
    return new StepCounts(steps, executions.map(execution -> row(execution, numbers)));
  }

  private static Row row(Execution execution, Map<SpanStep, Integer> numbers) {
    int[] counts = new int[numbers.size()];
    for (SpanStep step : execution.steps()) {
      Integer number = numbers.get(step);
      if (number != null) {
        counts[number]++;
      }
    }
    return new Row(execution.span(), counts);
  }
}
