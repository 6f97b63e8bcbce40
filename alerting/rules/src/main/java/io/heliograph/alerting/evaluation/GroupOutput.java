package io.heliograph.alerting.evaluation;

import com.google.common.collect.Lists;
import io.heliograph.alerting.query.PromqlExpression;
import io.heliograph.alerting.query.RuleMemory;
import io.heliograph.alerting.query.SeriesAccess;
import io.heliograph.alerting.query.StoreExpression;
import io.heliograph.alerting.query.StoreQuery;
import io.heliograph.alerting.rulefile.Rule;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SeriesMatcher;
import io.heliograph.promql.syntax.Durations;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.LabelMatcher;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;

/**
 * Buffers the results of one group evaluation, and gives the group's rules access to series.
 * Results are written together, unless a rule selects an earlier rule's output. The buffer is then
 * flushed, and the rule waits until the results are visible to queries. Confined to one thread.
 */
final class GroupOutput implements SeriesAccess {

  private static final int BATCH_SAMPLES = 10_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** The function {@code info} selects this metric without naming it. */
  private static final List<LabelMatcher> TARGET_INFO =
      List.of(new LabelMatcher(LabelMatcher.METRIC_NAME, LabelMatcher.Kind.EQUAL, "target_info"));

  private final RulePorts ports;

  /** Series that have a value in this evaluation. */
  private final Map<Labels, RuleSample> values = new HashMap<>();

  private final Map<Labels, RuleSample> unwritten = new LinkedHashMap<>();

  /** Rules whose results are not written yet, with the series that they produced. */
  private final Map<RunningRule, Set<Labels>> unconfirmed = new LinkedHashMap<>();

  /** Metrics whose new samples may not be visible to queries yet. */
  private final Set<String> unseen = new HashSet<>();

  /** Throws if the current rule must not select metrics with these name matchers. */
  private Consumer<List<LabelMatcher>> selectorCheck = _ -> {};

  GroupOutput(RulePorts ports) {
    this.ports = ports;
  }

  /** Prepares for the queries of the next rule. */
  void beginRule(Rule rule, UnrecordedMetrics unrecorded) {
    selectorCheck = names -> unrecorded.check(rule, names);
  }

  @Override
  public boolean isLimit(RuntimeException failure) {
    return failure instanceof UnrecordedMetrics.SelectedException
        || failure instanceof RuleRoom.FullException
        || ports.series().isLimit(failure);
  }

  /** Adds a rule's results, and marks the series that it no longer produces stale. */
  void add(RunningRule rule, List<RuleSample> results, EvaluationTime time) {
    Set<Labels> produced = new HashSet<>();
    for (RuleSample sample : results) {
      Optional<String> defect = ports.results().defect(sample).or(() -> conflict(sample));
      defect.ifPresent(rule::fail);
      if (defect.isEmpty()) {
        values.put(sample.labels(), sample);
        produced.add(sample.labels());
        put(sample);
      }
    }
    end(rule.series(), time);
    unconfirmed.put(rule, produced);
  }

  private Optional<String> conflict(RuleSample sample) {
    RuleSample earlier = values.get(sample.labels());
    return earlier == null || earlier.equals(sample)
        ? Optional.empty()
        : Optional.of("duplicate sample for timestamp: " + sample.labels());
  }

  /** Marks the given series stale, unless they have a value in this evaluation. */
  void end(Set<Labels> series, EvaluationTime time) {
    for (Labels labels : series) {
      if (!values.containsKey(labels)) {
        put(RuleSample.end(labels, time.queryMillis()));
      }
    }
  }

  private void put(RuleSample sample) {
    unwritten.put(sample.labels(), sample);
    unseen.add(sample.labels().metricName());
  }

  /** Writes the buffered samples. */
  void flush() {
    Optional<String> failure = Optional.empty();
    for (List<RuleSample> batch : Lists.partition(List.copyOf(unwritten.values()), BATCH_SAMPLES)) {
      failure = failure.or(() -> ports.results().write(batch));
    }
    unwritten.clear();
    if (failure.isPresent()) {
      String reason = "writing rule results failed: " + failure.get();
      unconfirmed.keySet().forEach(rule -> rule.fail(reason));
    } else {
      unconfirmed.forEach(RunningRule::confirm);
    }
    unconfirmed.clear();
  }

  @Override
  public StoreQuery open(StoreExpression expression, Duration interval, RuleMemory memory) {
    return ports.series().open(expression, interval, memory);
  }

  @Override
  public Reading begin() {
    return ports.series().begin();
  }

  /** Waits before the query begins, so that the wait takes no query slot. */
  @Override
  public Reading begin(PromqlExpression expression) {
    awaitInputs(expression.tree());
    return ports.series().begin(expression);
  }

  private void awaitInputs(Expr expression) {
    switch (expression) {
      case Expr.VectorSelector selector -> awaitEarlierResults(selector.matchers());
      case Expr.Call call when call.function().name().equals("info") ->
          awaitEarlierResults(TARGET_INFO);
      default -> {}
    }
    expression.parts().forEach(this::awaitInputs);
  }

  /** Waits until earlier rules' results are visible, if the matchers could select them. */
  private void awaitEarlierResults(List<LabelMatcher> matchers) {
    List<LabelMatcher> nameMatchers =
        matchers.stream()
            .filter(matcher -> matcher.name().equals(LabelMatcher.METRIC_NAME))
            .toList();
    selectorCheck.accept(nameMatchers);
    SeriesMatcher names = new SeriesMatcher(nameMatchers);
    boolean isRequested =
        unseen.stream()
            .anyMatch(name -> names.matches(Labels.EMPTY.with(Labels.METRIC_NAME, name)));
    if (!isRequested) {
      return;
    }
    flush();
    awaitResults(ports, TIMEOUT);
    unseen.clear();
  }

  /** Waits until queries see all results of rules that were written so far. */
  static void awaitResults(RulePorts ports, Duration timeout) {
    try {
      if (!ports.watermark().mark().awaitApplied(timeout)) {
        throw new UnusableResultException(
            "earlier results of rules were not queryable within "
                + Durations.text(timeout.toMillis()));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException("the server is stopping");
    }
  }
}
