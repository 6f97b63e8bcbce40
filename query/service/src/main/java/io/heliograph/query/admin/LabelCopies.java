package io.heliograph.query.admin;

import io.heliograph.base.location.Location;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.Series;
import io.heliograph.metricstore.span.SpanSeriesFilter;
import io.heliograph.query.admin.TextCopy.Place;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Lists the texts that the server has copied into labels. {@link DerivedSeries} handles the names
 * of services, spans and peers, which it can trace exactly.
 */
final class LabelCopies {

  private static final List<String> OF_RECORDS = List.of(SpanSeriesFilter.ERROR_PATTERN);

  private static final List<String> OF_SPANS =
      Stream.concat(
              Stream.of(SpanSeriesFilter.ERROR_PATTERN, "service_instance"),
              Location.Kind.ALL.stream()
                  .filter(kind -> kind != Location.Kind.VERSION)
                  .map(Location.Kind::label))
          .toList();

  private LabelCopies() {}

  /**
   * The labels of a shard that may have come from a signal.
   *
   * @param reasons receives the reasons why some may be missing
   */
  static Set<TextCopy> list(
      LocalShard shard, String tenant, Signal signal, SearchBudget budget, List<Warning> reasons) {
    Set<TextCopy> copies = new HashSet<>();
    List<String> labels =
        switch (signal) {
          case TRACES -> OF_SPANS;
          case LOGS -> OF_RECORDS;
          case METRICS, PROFILES -> List.of();
        };
    if (!labels.isEmpty()) {
      // Steps in memory are read first. In the other order, both reads could miss a step that is
      // written between them.
      shard
          .metrics()
          .openErrorPatterns(tenant)
          .forEach((service, text) -> add(copies, service, SpanSeriesFilter.ERROR_PATTERN, text));
      Filter withLabel =
          new Filter.Or(
              labels.stream()
                  .<Filter>map(it -> Filter.exists(Field.attribute(Level.ITEM, it)))
                  .toList());
      Filter filter = Filter.and(SpanSeriesFilter.GENERATED, withLabel);
      reasons.addAll(
          scan(shard, tenant, filter, TimeRange.ALL, budget, it -> addMetric(copies, labels, it)));
    }
    if (signal != Signal.PROFILES) {
      reasons.addAll(
          scan(shard, tenant, TextCopy.ALERTS, TimeRange.ALL, budget, it -> addAlert(copies, it)));
    }
    return copies;
  }

  private static void addMetric(Set<TextCopy> copies, List<String> labels, Series series) {
    Map<String, String> values = DeletionExamples.values(series.attributes());
    values.forEach((label, text) -> {
      if (labels.contains(label)) {
        add(copies, values.getOrDefault("service", ""), label, text);
      }
    });
  }

  private static void add(Set<TextCopy> copies, String service, String label, String text) {
    copies.add(new TextCopy(Place.SPAN_METRIC, label, service, text));
    if (label.equals(SpanSeriesFilter.ERROR_PATTERN)) {
      // A user may have pasted it into a comment.
      copies.add(TextCopy.quote(text));
    }
  }

  private static void addAlert(Set<TextCopy> copies, Series series) {
    DeletionExamples.values(series.attributes())
        .forEach((label, text) -> {
          if (!TextCopy.RULE_LABELS.contains(label)) {
            copies.add(new TextCopy(Place.ALERT, label, "", text));
          }
        });
  }

  /** Visits the series that match, and returns the reasons why it may have missed some. */
  static List<Warning> scan(
      LocalShard shard,
      String tenant,
      Filter filter,
      TimeRange range,
      SearchBudget budget,
      Consumer<Series> visitor) {
    try (SeriesScan scan =
        shard
            .metrics()
            .surveySeries(
                TenantScope.all(tenant), range.startUnixNanos(), range.endUnixNanos(), budget)) {
      scan.untilBudgetEnds(
          () -> scan.select(filter).forEach(series -> visitor.accept(series.toSeries())));
      List<Warning> reasons = new ArrayList<>(scan.statistics().warnings());
      // A gap needs no warning: its data was lost, so none of its text can remain.
      reasons.removeAll(shard.metrics().gapWarnings(range));
      return reasons;
    }
  }
}
