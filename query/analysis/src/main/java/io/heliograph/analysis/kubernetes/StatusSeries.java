package io.heliograph.analysis.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.analysis.kubernetes.History.Run;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.Slice;
import io.heliograph.wire.trace.EnvironmentKeys;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The samples of one series, as a field of an object's status.
 *
 * @param uid that of a pod, if known. A StatefulSet reuses the names of its pods
 * @param container empty for a field of the whole object
 * @param intervalNanos the time between samples; 0 if there is only one
 * @param isOfInitContainer also of a native sidecar, which is an init container that keeps running
 * @param isFallback whether it counts only without another series of this field and container
 */
record StatusSeries(
    ObjectKey object,
    String uid,
    String container,
    StatusField field,
    List<Run> runs,
    long intervalNanos,
    boolean isOfInitContainer,
    boolean isFallback) {
  /** Prometheus puts this before a label whose name the scrape target has too. */
  static final String EXPORTED = "exported_";

  /** The longest name in Kubernetes. Each series has a copy, so longer values are truncated. */
  private static final int NAME_BYTES_MAX = 253;

  /** A series gives several fields if its resource has a part of the status. */
  static List<StatusSeries> of(
      StatusMetric metric, SeriesParts parts, List<Run> runs, long intervalNanos) {
    UnaryOperator<String> resource = strings(parts.resourceMessage().array());
    UnaryOperator<String> point = strings(parts.attributes());
    UnaryOperator<String> label = key -> either(point.apply(EXPORTED + key), point.apply(key));
    UnaryOperator<String> name =
        kind -> (metric.isOfCollector() ? resource : label).apply(metric.key(kind));
    if (name.apply(metric.kind()).isEmpty()
        || !metric.required().entrySet().stream()
            .allMatch(one -> point.apply(one.getKey()).equals(one.getValue()))) {
      return List.of();
    }
    ObjectKey object =
        new ObjectKey(
            metric.kind(),
            either(resource.apply("k8s.cluster.name"), point.apply("cluster")),
            metric.kind().equals(ObjectKey.NODE) ? "" : name.apply("namespace"),
            name.apply(metric.kind()));
    String uid = metric.isOfCollector() ? resource.apply("k8s.pod.uid") : point.apply("uid");
    StatusSeries own =
        new StatusSeries(
            object,
            metric.kind().equals(ObjectKey.POD) ? uid : "",
            metric.name().contains("container") ? name.apply("container") : "",
            metric.field(),
            withStrings(metric, runs, label),
            intervalNanos,
            metric.isOfInitContainer(),
            metric.isDesiredLimit());
    return Stream.concat(Stream.of(own), own.inResource(metric, resource).stream()).toList();
  }

  private static List<Run> withStrings(
      StatusMetric metric, List<Run> runs, UnaryOperator<String> label) {
    if (!metric.stateLabel().isEmpty()) {
      String state = label.apply(metric.stateLabel());
      return runs.stream().filter(run -> run.value() > 0).map(run -> run.with(state)).toList();
    }
    List<String> codes = metric.codes();
    return runs.stream()
        .map(run ->
            run.value() >= 1 && run.value() <= codes.size()
                ? run.with(codes.get((int) run.value() - 1))
                : run)
        .toList();
  }

  private Optional<StatusSeries> inResource(StatusMetric metric, UnaryOperator<String> resource) {
    return switch (field) {
      case PHASE ->
          as(StatusField.NODE, metric.isOfCollector() ? resource.apply("k8s.node.name") : "");
      case RESTARTS ->
          as(
              StatusField.LAST_REASON,
              resource.apply("k8s.container.status.last_terminated_reason"));
      case DESIRED ->
          as(
              StatusField.ENVIRONMENT,
              EnvironmentKeys.ALL.stream().map(resource).reduce("", StatusSeries::either));
      default -> Optional.empty();
    };
  }

  private Optional<StatusSeries> as(StatusField other, String text) {
    return text.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new StatusSeries(
                object,
                uid,
                container,
                other,
                runs.stream().map(run -> run.with(text)).toList(),
                intervalNanos,
                isOfInitContainer,
                isFallback));
  }

  boolean replaces(StatusSeries fallback) {
    return !isFallback
        && field == fallback.field
        && container.equals(fallback.container)
        && uid.equals(fallback.uid);
  }

  long first() {
    return runs.getFirst().first();
  }

  long last() {
    return runs.getLast().last();
  }

  private static String either(String preferred, String other) {
    return preferred.isEmpty() ? other : preferred;
  }

  /** The string attributes of an encoded Resource or KeyValueList. An absent one is empty. */
  static UnaryOperator<String> strings(byte[] encoded) {
    AttributesView attributes =
        new AttributesView().wrapValues(new Slice().wrap(encoded, 0, encoded.length));
    return key ->
        attributes.string(key.getBytes(UTF_8)).map(text -> text.utf8(NAME_BYTES_MAX)).orElse("");
  }
}
