package io.heliograph.metricstore.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.TermExtractor;
import io.heliograph.metricstore.index.TermLookup;
import io.heliograph.metricstore.span.SpanShares;
import io.heliograph.storage.ServiceId;
import io.heliograph.storage.ServiceScope;
import io.heliograph.wire.AnyValueType;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.metric.SpanMetricsScope;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * An index in which the series outside a scope are undefined, so that no selection finds them.
 * Confined to the query thread.
 *
 * <p>A series belongs to the service of its resource. A span metric has no resource, and belongs to
 * the services in its labels. The result of a team's rule belongs to that team alone.
 */
final class MaskedIndex implements SeriesIndex {
  private static final byte[] TEAM = ServiceScope.TEAM_ATTRIBUTE.getBytes(UTF_8);
  private static final byte[] SERVICE = "service".getBytes(UTF_8);
  private static final byte[] CLIENT = "client".getBytes(UTF_8);
  private static final byte[] SERVER = "server".getBytes(UTF_8);
  private static final byte[] CONNECTION_TYPE = "connection_type".getBytes(UTF_8);

  private final SeriesIndex index;
  private final ServiceScope scope;
  private final TermExtractor parts = new TermExtractor();
  private final PartTest isSpanMetric = new PartTest(PartKind.SCOPE, SpanShares::isScope);
  private final PartTest hasVisibleResource =
      new PartTest(PartKind.RESOURCE, this::isVisibleResource);
  private final PartTest hasVisibleLabels =
      new PartTest(PartKind.ATTRIBUTES, this::areVisibleLabels);

  /** The metrics with a visible series among the first {@link #checkedSeries}. */
  private final BitSet metrics = new BitSet();

  private int checkedSeries;

  MaskedIndex(SeriesIndex index, ServiceScope scope) {
    this.index = index;
    this.scope = scope;
  }

  @Override
  public boolean isDefined(int series) {
    return index.isDefined(series)
        && (isSpanMetric.test(series) ? hasVisibleLabels : hasVisibleResource).test(series);
  }

  private boolean isVisibleResource(byte[] part) {
    AttributesView resource = parts.attributes(PartKind.RESOURCE, part);
    return text(resource, TEAM)
        .map(scope.teams()::contains)
        .orElseGet(() -> scope.containsResource(resource));
  }

  private boolean areVisibleLabels(byte[] part) {
    AttributesView labels = parts.attributes(PartKind.ATTRIBUTES, part);
    // A database is often named like a service.
    return isInScope(labels, SERVICE)
        || isInScope(labels, CLIENT)
        || (isInScope(labels, SERVER)
            && !text(labels, CONNECTION_TYPE).orElse("").equals("database"));
  }

  private boolean isInScope(AttributesView labels, byte[] key) {
    byte[] namespace = SpanMetricsScope.namespaceKey(new String(key, UTF_8)).getBytes(UTF_8);
    return text(labels, key)
        .filter(name -> scope.contains(new ServiceId(text(labels, namespace).orElse(""), name)))
        .isPresent();
  }

  private static Optional<String> text(AttributesView attributes, byte[] key) {
    int at = attributes.indexOf(key);
    return at >= 0 && attributes.at(at).value().type() == AnyValueType.STRING
        ? Optional.of(attributes.at(at).value().content().utf8())
        : Optional.empty();
  }

  /** Only metrics can be listed. Other parts must be reached through their series. */
  @Override
  public boolean hasPart(PartKind kind, int ordinal) {
    for (int count = index.seriesCount(); checkedSeries < count; checkedSeries++) {
      if (index.isDefined(checkedSeries)) {
        int metric = index.ordinal(PartKind.METRIC, checkedSeries);
        if (!metrics.get(metric) && isDefined(checkedSeries)) {
          metrics.set(metric);
        }
      }
    }
    return kind == PartKind.METRIC && metrics.get(ordinal);
  }

  @Override
  public int partCount(PartKind kind) {
    return index.partCount(kind);
  }

  @Override
  public byte[] part(PartKind kind, int ordinal) {
    return index.part(kind, ordinal);
  }

  @Override
  public long[] partHash(PartKind kind, int ordinal) {
    return index.partHash(kind, ordinal);
  }

  @Override
  public TermLookup terms(PartKind kind) {
    return index.terms(kind);
  }

  @Override
  public int seriesCount() {
    return index.seriesCount();
  }

  @Override
  public boolean isSorted() {
    return index.isSorted();
  }

  @Override
  public int ordinal(PartKind kind, int series) {
    return index.ordinal(kind, series);
  }

  /** Tests one part of series, once per distinct part. */
  private final class PartTest {
    private final PartKind kind;
    private final Predicate<byte[]> condition;
    private final BitSet tested = new BitSet();
    private final BitSet passed = new BitSet();

    PartTest(PartKind kind, Predicate<byte[]> condition) {
      this.kind = kind;
      this.condition = condition;
    }

    boolean test(int series) {
      int ordinal = index.ordinal(kind, series);
      if (!tested.get(ordinal)) {
        tested.set(ordinal);
        passed.set(ordinal, condition.test(index.part(kind, ordinal)));
      }
      return passed.get(ordinal);
    }
  }
}
