package io.heliograph.analysis.slo.objective;

import static io.heliograph.promql.syntax.LabelMatcher.METRIC_NAME;
import static java.util.stream.Collectors.joining;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.promql.syntax.LabelMatcher.Kind;
import io.heliograph.promql.syntax.Parser;
import io.heliograph.syntax.GoNumbers;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A selector of an SLO's expressions, with the queries that test its series. Immutable.
 *
 * @param written the selector as notices quote it
 * @param matchers its matchers as they are evaluated
 */
public record MetricSelector(String written, List<LabelMatcher> matchers) {

  private static final String BOUND = "le";
  private static final String SERVICE = "service";

  /** The Collector's span metrics have {@code service_name}. */
  private static final List<String> SERVICE_LABELS =
      List.of(SERVICE, "service_name", "client", "server");

  /** The labels by which an overflow series can still be another service's. */
  private static final Set<String> OWNER_LABELS = Set.of("job", SERVICE);

  private static final Splitter WORDS =
      Splitter.on(CharMatcher.forPredicate(Character::isLetterOrDigit).negate()).omitEmptyStrings();

  static MetricSelector parse(String text) {
    return new MetricSelector(text, ((Expr.VectorSelector) Parser.parse(text)).matchers());
  }

  /** Matches a bucket by the value of its bound, which exporters write as 1, 1.0 or 1e+06. */
  static Expr.VectorSelector withAllSpellings(Expr.VectorSelector series) {
    List<LabelMatcher> spelled = series.matchers().stream().map(MetricSelector::spelled).toList();
    return new Expr.VectorSelector(
        series.name(), spelled, series.shift(), series.ends(), series.location());
  }

  private static LabelMatcher spelled(LabelMatcher matcher) {
    double bound =
        isOneBound(matcher) ? GoNumbers.parse(matcher.value()).orElse(Double.NaN) : Double.NaN;
    if (!Double.isFinite(bound)) {
      return matcher;
    }
    String plain = GoNumbers.plain(bound);
    String spellings =
        Stream.of(
                matcher.value(),
                plain,
                plain.contains(".") ? plain : plain + ".0",
                GoNumbers.openMetrics(bound))
            .distinct()
            .map(MetricSelector::literal)
            .collect(joining("|"));
    return new LabelMatcher(BOUND, Kind.REGEX, spellings);
  }

  private static boolean isOneBound(LabelMatcher matcher) {
    return matcher.name().equals(BOUND) && matcher.kind() == Kind.EQUAL;
  }

  /** A regular expression that matches a label with this value, or a missing one. */
  static String literalOrEmpty(String value) {
    return literal(value) + "|";
  }

  private static String literal(String value) {
    return value.replaceAll("[\\\\.+*?()|\\[\\]{}^$]", "\\\\$0");
  }

  /** Empty if the selector does not name one metric. */
  public Optional<String> metric() {
    return matchers.stream()
        .filter(matcher -> matcher.name().equals(METRIC_NAME) && matcher.kind() == Kind.EQUAL)
        .map(LabelMatcher::value)
        .filter(name -> !name.isEmpty())
        .findFirst();
  }

  /** A query that has a result if the selector has samples. */
  public Indicator.Count hasSamples() {
    return Probe.hasSamples(text(matchers.stream()));
  }

  /** A query that has a result if any series of the selector's metric has samples. */
  public Indicator.Count metricHasSamples() {
    return metric().isEmpty() ? hasSamples() : Probe.hasSamples(text(matchersOn(METRIC_NAME)));
  }

  private Stream<LabelMatcher> matchersOn(String label) {
    return matchers.stream().filter(matcher -> matcher.name().equals(label));
  }

  private static String text(Stream<LabelMatcher> matchers) {
    return matchers.map(LabelMatcher::text).collect(joining(",", "{", "}"));
  }

  /** Finds events that an SDK's or the server's cardinality limit has stripped of their labels. */
  Probe overflow() {
    Stream<LabelMatcher> owners =
        matchers.stream()
            .filter(
                matcher -> OWNER_LABELS.contains(matcher.name()) && matcher.kind() == Kind.EQUAL)
            .map(one -> new LabelMatcher(one.name(), Kind.REGEX, literalOrEmpty(one.value())));
    return overflow(Stream.concat(matchersOn(METRIC_NAME), owners));
  }

  /** Finds the overflow series among those that have these labels. */
  static Probe overflow(Stream<LabelMatcher> matchers) {
    LabelMatcher marker = new LabelMatcher("otel_metric_overflow", Kind.EQUAL, "true");
    return Probe.of(
        "Events over a cardinality limit have lost their labels in this window, so they may be missing or counted wrongly. Their series have the label %s."
            .formatted(marker.text()),
        Probe.hasSamples(text(Stream.concat(matchers, Stream.of(marker)))));
  }

  /** Finds histograms of which the selector counts no bucket, or several. */
  List<Probe> buckets() {
    if (!metric().orElse("").endsWith("_bucket")) {
      return List.of();
    }
    String selected = text(matchers.stream());
    String all =
        text(
            Stream.concat(
                matchers.stream().filter(matcher -> !matcher.name().equals(BOUND)),
                Stream.of(new LabelMatcher(BOUND, Kind.EQUAL, "+Inf"))));
    return List.of(
        Probe.of(
            "Some histograms have no bucket %s, so their events count as outside of it. Choose a bound that all of them have."
                .formatted(written),
            range ->
                "count(last_over_time(%1$s[%3$s]) unless ignoring (le) last_over_time(%2$s[%3$s]))"
                    .formatted(all, selected, DurationFields.text(range))),
        Probe.of(
            "%s matches several buckets of a histogram, so events count more than once. Select one with le."
                .formatted(written),
            range ->
                "count(count without (le) (last_over_time(%s[%s])) > 1)"
                    .formatted(selected, DurationFields.text(range))));
  }

  /**
   * Whether the selector may read span metrics or service graph metrics of a service.
   *
   * @param service empty if unknown
   */
  public boolean mayCountSpansOf(String service) {
    List<String> named =
        SERVICE_LABELS.stream().filter(label -> matchersOn(label).findAny().isPresent()).toList();
    return metric().orElse("traces_").startsWith("traces_")
        && (service.isEmpty()
            || named.isEmpty()
            || named.stream()
                .anyMatch(label -> matchersOn(label).allMatch(one -> maySelect(one, service))));
  }

  /** Either the matcher or the name may lack the namespace. */
  private static boolean maySelect(LabelMatcher matcher, String name) {
    return matcher.condition().test(name)
        || matcher.value().endsWith("/" + name)
        || ServiceId.ofQualified(name).stream().map(ServiceId::name).anyMatch(matcher.condition());
  }

  /** The deployment environment that it selects; empty unless it names one. */
  public String environment() {
    return matchersOn(RequestSelection.ENVIRONMENT_LABEL)
        .filter(matcher -> matcher.kind() == Kind.EQUAL)
        .map(LabelMatcher::value)
        .findFirst()
        .orElse("");
  }

  /**
   * Whether the selector may read a metric. PromQL's names append units and suffixes.
   *
   * @param ingestedName empty if unknown
   */
  public boolean mayReadMetric(String ingestedName) {
    return metric().map(name -> words(name).startsWith(words(ingestedName))).orElse(true);
  }

  /** The translation of a name moves "total" to its end. */
  private static String words(String name) {
    return WORDS
        .splitToStream(name)
        .filter(word -> !word.equals("total"))
        .map(word -> word + "_")
        .collect(joining());
  }
}
