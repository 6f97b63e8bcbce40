package io.heliograph.analysis.slo.openslo;

import io.heliograph.analysis.slo.objective.EventExpression;
import io.heliograph.api.v1.SloRatio;
import java.util.List;
import java.util.Optional;

/** Converts OpenSLO's indicators to pairs of PromQL expressions. Confined to one thread. */
final class SpecIndicators {

  /** A data source whose type contains one of these takes PromQL. */
  private static final List<String> PROMQL_SOURCES =
      List.of("prom", "thanos", "mimir", "cortex", "victoria", "heliograph");

  private final SpecObjects objects;

  SpecIndicators(SpecObjects objects) {
    this.objects = objects;
  }

  static boolean hasIndicator(SpecValue owner) {
    return owner.find("indicator", "sli", "indicatorRef", "sliRef").isPresent();
  }

  /** The indicator of one objective. In v1alpha, the objective holds the ratio itself. */
  SloRatio of(SpecValue spec, SpecValue objective) {
    SpecValue indicator =
        objective.find("ratioMetric", "ratioMetrics").isPresent()
            ? objective
            : indicator(hasIndicator(objective) ? objective : spec);
    SpecValue metric = indicator.require("ratioMetric", "ratioMetrics", "thresholdMetric");
    if (metric.key().equalsIgnoreCase("thresholdMetric")) {
      return threshold(expression(metric), objective);
    }
    objects.noticeOthers(
        metric, List.of("counter", "incremental", "good", "bad", "total", "raw", "rawType"));
    return metric.find("raw").isPresent() ? raw(metric) : ratio(metric);
  }

  private SpecValue indicator(SpecValue owner) {
    SpecValue given = owner.require("indicator", "indicatorRef", "sli", "sliRef");
    return given.yaml().isMapping()
        ? SpecObjects.inlineSpec(given)
        : objects
            .spec("SLI", given)
            .orElseThrow(() -> given.invalid("the name of an SLI in one of the imported files"));
  }

  private SloRatio ratio(SpecValue metric) {
    if (metric.find("good").isPresent() && metric.find("bad").isPresent()) {
      throw metric.error("both good and bad (expected: one)");
    }
    SpecValue partSource = metric.require("good", "bad");
    EventExpression part = expression(partSource);
    EventExpression total = expression(metric.require("total"));
    // Files declare the rate of a counter both as a counter and as a gauge.
    boolean areRates = part.hasRate() && total.hasRate();
    Optional<Boolean> isCounter = metric.find("counter", "incremental").map(SpecValue::flag);
    if (isCounter.isEmpty() && !areRates) {
      objects.notice(metric, "no counter field; reading the queries as counters");
    }
    return withPart(part.text(), partSource.key().equalsIgnoreCase("good"))
        .setTotal(total.text())
        .setSampled(!areRates && !isCounter.orElse(true))
        .build();
  }

  /** Each minute's ratio counts as one event that is partly good. */
  private SloRatio raw(SpecValue metric) {
    SpecValue type = metric.require("rawType");
    if (!List.of("success", "failure").contains(type.keyword())) {
      throw type.invalid("success or failure");
    }
    EventExpression ratio = expression(metric.require("raw"));
    return perValue(withPart(ratio.text(), type.keyword().equals("success")), ratio);
  }

  /** Each minute's value of each series counts as one event. */
  private static SloRatio threshold(EventExpression metric, SpecValue objective) {
    SpecValue op = objective.require("op");
    String comparison =
        switch (op.keyword()) {
          case "lt" -> "<";
          case "lte" -> "<=";
          case "gt" -> ">";
          case "gte" -> ">=";
          default -> throw op.invalid("lt, lte, gt or gte");
        };
    String value = objective.require("value").number().stripTrailingZeros().toPlainString();
    return perValue(
        withPart("(%s) %s bool %s".formatted(metric.text(), comparison, value), true), metric);
  }

  /** The total is 1 for each value, and 0 for NaN. */
  private static SloRatio perValue(SloRatio.Builder ratio, EventExpression metric) {
    return ratio.setTotal("(" + metric.text() + ") >= bool -Inf").setSampled(true).build();
  }

  private static SloRatio.Builder withPart(String expression, boolean isGood) {
    return isGood
        ? SloRatio.newBuilder().setGood(expression)
        : SloRatio.newBuilder().setBad(expression);
  }

  private EventExpression expression(SpecValue metric) {
    SpecValue source = metric.find("metricSource").orElse(metric);
    sourceType(source)
        .filter(type -> PROMQL_SOURCES.stream().noneMatch(type.keyword()::contains))
        .ifPresent(type -> {
          throw type.invalid("a data source that takes PromQL, such as Prometheus");
        });
    SpecValue query = SpecObjects.inlineSpec(source).require("query", "promql");
    return EventExpression.parse(query.at("query"), query.literal());
  }

  /** Empty if the type is unknown, as when the data source is defined in another file. */
  private Optional<SpecValue> sourceType(SpecValue source) {
    return source
        .find("type", "source")
        .or(() ->
            source
                .find("metricSourceRef", "dataSourceRef")
                .flatMap(reference -> objects.spec("DataSource", reference))
                .or(() -> source.find("dataSourceSpec"))
                .flatMap(dataSource -> dataSource.find("type")));
  }
}
