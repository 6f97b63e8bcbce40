package io.heliograph.query.promql;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.read.ReadSource;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.promql.series.Labels;
import java.util.BitSet;
import java.util.Collection;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;

/**
 * Lists the values of a label from the indexes of a scan. They do not have the bucket bounds and
 * quantiles of OTLP metrics. Confined to one thread.
 *
 * <p>A term may belong to series that are deleted, outside the time range, or another team's. So a
 * value is listed only once a series with that value is found. That is usually the first one tried.
 */
final class LabelValues {

  private final SeriesScan scan;
  private final String label;
  private final FirstEntries<String> values;

  LabelValues(SeriesScan scan, String label, FirstEntries<String> values) {
    this.scan = scan;
    this.label = label;
    this.values = values;
  }

  void add(String value) {
    if (!value.isEmpty()) {
      values.add(value, value.length(), scan.budget());
    }
  }

  private boolean needs(String value) {
    return !value.isEmpty() && values.needs(value);
  }

  void addOfSeries(StoreSelector selector) {
    IndexSelection selection = selector.series();
    boolean isByName =
        selector.matchers().stream().allMatch(one -> one.name().equals(Labels.METRIC_NAME));
    IndexLabels.forEach(
        scan,
        (source, labels) -> {
          MetricMatcher.InIndex metrics = selection.metrics().in(labels);
          if (label.equals(Labels.METRIC_NAME)) {
            IntConsumer addNames =
                metric -> metrics.get(metric).names().values().forEach(this::add);
            if (isByName) {
              addMetrics(metrics, source, labels.index());
            } else {
              forEachDistinct(
                  selection,
                  source,
                  labels,
                  series -> labels.index().ordinal(PartKind.METRIC, series),
                  addNames);
            }
          } else if (selector.matchers().isEmpty()) {
            addTerms(
                labels, series -> source.isInRange(series) && metrics.ofSeries(series).isWanted());
          } else {
            LabelColumn column = labels.column(label);
            forEachDistinct(selection, source, labels, column::id, id -> add(column.text(id)));
          }
        });
  }

  private void addMetrics(MetricMatcher.InIndex metrics, ReadSource source, SeriesIndex index) {
    metrics.forEach(metric -> {
      Collection<String> names = metrics.get(metric).names().values();
      if (names.stream().anyMatch(this::needs)
          && index.anySeries(PartKind.METRIC, metric, source::isInRange)) {
        names.forEach(this::add);
      }
    });
  }

  /** Visits the distinct numbers that a function gives to the selected series. */
  private void forEachDistinct(
      IndexSelection selection,
      ReadSource source,
      IndexLabels labels,
      IntUnaryOperator idOfSeries,
      IntConsumer visitor) {
    BitSet visited = new BitSet();
    selection.forEach(
        labels.index(),
        scan.budget(),
        series -> {
          int id = idOfSeries.applyAsInt(series);
          if (!visited.get(id) && source.isInRange(series)) {
            visited.set(id);
            visitor.accept(id);
          }
        });
  }

  private void addTerms(IndexLabels labels, IntPredicate isListed) {
    LabelColumn column = labels.column(label);
    for (LabelSource source : column.sources()) {
      IntPredicate hasValue = series -> isListed.test(series) && column.reaches(source, series);
      IntPredicate hasSeries = part -> labels.index().anySeries(source.kind, part, hasValue);
      var _ =
          source.anyValue(
              "",
              (value, parts) -> {
                labels.step();
                if (needs(value) && parts.anyMatch(hasSeries)) {
                  add(value);
                }
                return false;
              });
    }
  }

  void addOfTargetInfo(InfoResources resources) {
    IndexLabels.forEach(
        scan,
        (source, labels) -> {
          LabelColumn column = labels.infoColumn(label);
          boolean isName = label.equals(Labels.METRIC_NAME);
          if (isName ? !needs(TargetInfo.NAME) : column.sources().isEmpty()) {
            return;
          }
          BitSet done = new BitSet();
          for (int resource : resources.find(labels).stream().toArray()) {
            int id = column.idOfResource(resource);
            String value = isName ? TargetInfo.NAME : column.text(id);
            if (done.get(id) || !needs(value)) {
              done.set(id);
            } else if (!InfoResources.visibleInfo(source, labels.index(), resource)
                .equals(Labels.EMPTY)) {
              add(value);
            }
          }
        });
  }
}
