package io.heliograph.promql.engine;

import io.heliograph.promql.evaluation.EvaluationException;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.QueryContext;
import io.heliograph.promql.evaluation.ReferenceTime;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SeriesMatcher;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.Expr.RangeEnds;
import io.heliograph.promql.syntax.Expr.Subquery;
import io.heliograph.promql.syntax.Expr.VectorSelector;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.promql.syntax.LabelMatcher.Kind;
import io.heliograph.promql.syntax.TimeShift;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Implements {@code info}: adds the labels of info series, such as {@code target_info}, to series
 * with the same instance and job. Confined to one thread.
 */
final class InfoCall {

  private static final Set<String> IDENTIFYING = Set.of("instance", "job");

  private static final LabelMatcher TARGET_INFO =
      new LabelMatcher(LabelMatcher.METRIC_NAME, Kind.EQUAL, "target_info");

  private static final LabelMatcher ANY_INFO =
      new LabelMatcher(LabelMatcher.METRIC_NAME, Kind.REGEX, ".+_info");

  private final Invocation call;
  private final EvaluationSteps steps;

  /** Matchers on the names of the info metrics. */
  private final List<LabelMatcher> nameMatchers;

  /** Matchers on data labels. If there are any, only their labels are added. */
  private final List<LabelMatcher> dataMatchers;

  /** Whether series without a matching info series are dropped. */
  private final boolean isInfoNeeded;

  /** Info series by identifying labels, with their sample timestamps as values. */
  private final Map<Labels, List<SeriesValues>> infos = new HashMap<>();

  InfoCall(Invocation call) {
    this.call = call;
    this.steps = call.steps();
    List<Expr> arguments = call.expression().arguments();
    List<LabelMatcher> matchers =
        arguments.size() == 1 ? List.of() : ((VectorSelector) arguments.get(1).bare()).matchers();
    this.nameMatchers = names(matchers.stream().filter(InfoCall::isOnName).toList());
    this.dataMatchers = matchers.stream().filter(matcher -> !isOnName(matcher)).toList();
    this.isInfoNeeded = !new SeriesMatcher(dataMatchers).matches(Labels.EMPTY);
  }

  private static boolean isOnName(LabelMatcher matcher) {
    return matcher.name().equals(LabelMatcher.METRIC_NAME);
  }

  private static List<LabelMatcher> names(List<LabelMatcher> given) {
    boolean isAnyPositive =
        given.stream()
            .anyMatch(matcher -> matcher.kind() == Kind.EQUAL || matcher.kind() == Kind.REGEX);
    if (given.isEmpty() || isAnyPositive) {
      return given.isEmpty() ? List.of(TARGET_INFO) : given;
    }
    return Stream.concat(Stream.of(ANY_INFO), given.stream()).toList();
  }

  void evaluate(Consumer<SeriesValues> sink) {
    QueryContext context = call.context();
    List<LabelMatcher> matchers =
        Stream.concat(nameMatchers.stream(), dataMatchers.stream()).toList();
    VectorSelector selector =
        new VectorSelector("", matchers, TimeShift.NONE, RangeEnds.PLAIN, call.vector().location());
    ReferenceTime reference = reference(call.vector()).orElse(context.reference(TimeShift.NONE));
    VectorSelection selection = new VectorSelection(context, selector, reference, steps);
    selection.values(InfoCall::requireFloats);
    selection.times(info ->
        infos
            .computeIfAbsent(info.labels().only(IDENTIFYING), ignored -> new ArrayList<>())
            .add(info));
    SeriesMatcher isInfo = new SeriesMatcher(nameMatchers);
    SeriesMerger merger = new SeriesMerger(context);
    call.series(series -> {
      if (isInfo.matches(series.labels())) {
        merger.add(series);
      } else {
        enrich(series, merger::add);
      }
    });
    merger.give(sink);
  }

  private static void requireFloats(SeriesValues info) {
    if (info.values().hasHistograms()) {
      throw new EvaluationException("info sample should be float");
    }
  }

  /** The reference time of the first selector in an expression. */
  private Optional<ReferenceTime> reference(Expr expression) {
    if (expression instanceof VectorSelector selector) {
      return Optional.of(call.context().reference(selector.shift()));
    }
    Optional<ReferenceTime> inner =
        expression.parts().stream().flatMap(part -> reference(part).stream()).findFirst();
    return expression instanceof Subquery subquery
        ? inner.map(reference -> reference.within(call.context().reference(subquery.shift())))
        : inner;
  }

  private void enrich(SeriesValues series, Consumer<SeriesValues> sink) {
    Labels identity = series.labels().only(IDENTIFYING);
    List<SeriesValues> candidates =
        identity.equals(Labels.EMPTY)
            ? List.of()
            : compatibleInfos(infos.getOrDefault(identity, List.of()), series.labels());
    Map<Labels, StepValues> enriched = new LinkedHashMap<>();
    List<Labels> known = List.of();
    Labels labels = series.labels();
    for (int step = 0; step < steps.count(); step++) {
      if (series.values().isPresent(step)) {
        List<Labels> present = newest(candidates, step);
        if (!present.equals(known)) {
          known = present;
          labels = enriched(series.labels(), present);
        }
        if (!present.isEmpty() || !isInfoNeeded) {
          enriched
              .computeIfAbsent(labels, ignored -> new StepValues(steps.count()))
              .take(step, series.values());
        }
      }
    }
    enriched.forEach(
        (all, values) -> sink.accept(new SeriesValues(all, series.losesName(), values)));
  }

  /** The info series that do not conflict with a series' labels, or all of them if all conflict. */
  private static List<SeriesValues> compatibleInfos(List<SeriesValues> infos, Labels labels) {
    if (infos.size() < 2) {
      return infos;
    }
    Map<String, String> known = labels.without(SeriesValues.METRIC_LABELS).toMap();
    List<SeriesValues> agreeing =
        infos.stream().filter(info -> agrees(info.labels(), known)).toList();
    return agreeing.isEmpty() ? infos : agreeing;
  }

  private static boolean agrees(Labels info, Map<String, String> known) {
    return known.keySet().stream()
        .allMatch(name -> info.get(name).isEmpty() || info.get(name).equals(known.get(name)));
  }

  /** For each info metric, the labels of the series with the newest sample. */
  private static List<Labels> newest(List<SeriesValues> infos, int step) {
    Map<String, SeriesValues> byName = new TreeMap<>();
    for (SeriesValues info : infos) {
      if (info.values().isPresent(step)) {
        byName.merge(info.labels().metricName(), info, (a, b) -> newer(a, b, step));
      }
    }
    return byName.values().stream().map(SeriesValues::labels).toList();
  }

  private static SeriesValues newer(SeriesValues first, SeriesValues second, int step) {
    double firstTime = first.values().floatAt(step);
    double secondTime = second.values().floatAt(step);
    if (firstTime == secondTime) {
      long millis = Math.round(firstTime * 1e3);
      throw new EvaluationException(
          "found duplicate series for info metric: existing %s @ %d, new %s @ %d"
              .formatted(first.labels(), millis, second.labels(), millis));
    }
    return firstTime > secondTime ? first : second;
  }

  private Labels enriched(Labels base, List<Labels> infoLabels) {
    Map<String, String> added = new TreeMap<>();
    for (Labels info : infoLabels) {
      info.toMap()
          .forEach((name, value) -> {
            if (!isWanted(name)) {
              return;
            }
            if (!added.getOrDefault(name, value).equals(value)) {
              throw new EvaluationException("conflicting label: " + name);
            }
            if (base.get(name).isEmpty()) {
              added.put(name, value);
            }
          });
    }
    added.putAll(base.toMap());
    return Labels.of(added);
  }

  private boolean isWanted(String label) {
    return !label.equals(LabelMatcher.METRIC_NAME)
        && (dataMatchers.isEmpty()
            || dataMatchers.stream().anyMatch(matcher -> matcher.name().equals(label)));
  }
}
