package io.heliograph.metricstore.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.origin.OriginEntry;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.KeyValueView;
import io.heliograph.wire.ResourceView;
import io.heliograph.wire.ScopeView;
import io.heliograph.wire.Slice;
import io.heliograph.wire.metric.MetricView;
import java.util.Locale;

/** Extracts the terms from a part of a series' identity. Confined to one thread. */
public final class TermExtractor {

  private static final String[] TEMPORALITIES = {"unspecified", "delta", "cumulative"};

  private final OriginEntry origin = new OriginEntry();
  private final Slice message = new Slice();
  private final ResourceView resource = new ResourceView();
  private final ScopeView scope = new ScopeView();
  private final MetricView metric = new MetricView();
  private final AttributesView attributes = new AttributesView();
  private final ByteOutput term = new ByteOutput(128);

  /** Receives terms. */
  @FunctionalInterface
  public interface TermSink {

    /** Receives a term in the first {@code length} bytes, which are valid only during the call. */
    void term(byte[] bytes, int length);
  }

  /** Passes each term of {@code part} to the sink, possibly with duplicates. */
  public void extract(PartKind kind, byte[] part, TermSink sink) {
    if (kind == PartKind.METRIC) {
      metric(part, sink);
      return;
    }
    AttributesView list = attributes(kind, part);
    if (kind == PartKind.SCOPE) {
      text("scope_name", scope.name(), sink);
      text("scope_version", scope.version(), sink);
    }
    attributes(list, sink);
  }

  /** The attributes of a part other than a metric; valid until the next call. */
  public AttributesView attributes(PartKind kind, byte[] part) {
    if (kind == PartKind.ATTRIBUTES) {
      return attributes.wrapValues(message.wrap(part, 0, part.length));
    }
    origin.wrap(part, part.length);
    return kind == PartKind.SCOPE
        ? scope.wrap(origin.message(), origin.schemaUrl()).attributes()
        : resource.wrap(origin.message(), origin.schemaUrl()).attributes();
  }

  private void metric(byte[] part, TermSink sink) {
    metric.wrap(part, 0, part.length);
    text("name", metric.name(), sink);
    text("unit", metric.unit(), sink);
    text("description", metric.description(), sink);
    String type = SeriesParts.type(metric).name().toLowerCase(Locale.ROOT);
    field("type", ValueType.STRING, type.getBytes(UTF_8), sink);
    field("temporality", ValueType.STRING, temporality(metric).getBytes(UTF_8), sink);
    byte[] monotonic = {(byte) (metric.isMonotonic() ? 1 : 0)};
    field("monotonic", ValueType.BOOL, monotonic, sink);
  }

  private static String temporality(MetricView metric) {
    int code = metric.temporality();
    return code >= 0 && code < TEMPORALITIES.length ? TEMPORALITIES[code] : TEMPORALITIES[0];
  }

  private void text(String name, Slice value, TermSink sink) {
    field(name, ValueType.STRING, value.toByteArray(), sink);
  }

  private static void field(String name, ValueType type, byte[] value, TermSink sink) {
    byte[] bytes = SeriesTerm.of(SeriesTerm.fieldPrefix(name), type, value);
    sink.term(bytes, bytes.length);
  }

  private void attributes(AttributesView list, TermSink sink) {
    for (int i = 0; i < list.size(); i++) {
      KeyValueView keyValue = list.at(i);
      Slice key = keyValue.key();
      term.clear();
      SeriesTerm.putPrefix(term, SeriesTerm.ATTRIBUTE, key.array(), key.offset(), key.length());
      SeriesTerm.putValue(term, keyValue.value());
      sink.term(term.array(), term.length());
    }
  }
}
