package io.heliograph.metricstore.series;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.MapMaker;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.Slice;
import io.heliograph.wire.SliceList;
import io.heliograph.wire.WireCursor;
import io.heliograph.wire.WireWriter;
import io.heliograph.wire.metric.MetricView;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import org.apache.lucene.util.StringHelper;

/**
 * The four parts of a series' identity, encoded by {@link CanonicalOtlp}. The arrays are shared and
 * must not be modified.
 */
// Parts come from dictionaries and are compared there, never as records.
@SuppressWarnings("ArrayRecordComponent")
public record SeriesParts(byte[] metric, byte[] resource, byte[] scope, byte[] attributes) {

  /** Orders by metric, resource, scope and attributes. */
  public static final Comparator<SeriesParts> ORDER = SeriesParts::compare;

  /**
   * Many series can share a large part. Without these caches, reading 5,000 series with a resource
   * of 1 MB would hash and copy 5 GB. Their keys are compared by identity.
   */
  private static final int CACHED_BYTES_MIN = 8 << 10;

  private static final Map<byte[], long[]> HASHES = new MapMaker().weakKeys().makeMap();
  private static final Map<byte[], OtlpBytes> MESSAGES =
      new MapMaker().weakKeys().weakValues().makeMap();

  private static final Map<byte[], Metric> METRICS =
      new MapMaker().weakKeys().weakValues().makeMap();

  /* Chained comparators share their call sites with all others, so nothing would be inlined. */
  private static int compare(SeriesParts a, SeriesParts b) {
    int order = Arrays.compareUnsigned(a.metric, b.metric);
    order = order != 0 ? order : Arrays.compareUnsigned(a.resource, b.resource);
    order = order != 0 ? order : Arrays.compareUnsigned(a.scope, b.scope);
    return order != 0 ? order : Arrays.compareUnsigned(a.attributes, b.attributes);
  }

  /** The hash of one part. */
  public static long[] hash(byte[] part) {
    return StringHelper.murmurhash3_x64_128(part, 0, part.length, 0);
  }

  /** The identity of the series whose parts have these hashes. */
  public static SeriesId id(long[] metric, long[] resource, long[] scope, long[] attributes) {
    ByteBuffer hashes = ByteBuffer.allocate(64).order(ByteOrder.LITTLE_ENDIAN);
    for (long[] part : new long[][] {metric, resource, scope, attributes}) {
      hashes.putLong(part[0]).putLong(part[1]);
    }
    long[] combined = hash(hashes.array());
    return new SeriesId(combined[0], combined[1]);
  }

  public SeriesId id() {
    return id(sharedHash(metric), sharedHash(resource), sharedHash(scope), hash(attributes));
  }

  private static long[] sharedHash(byte[] part) {
    return part.length < CACHED_BYTES_MIN
        ? hash(part)
        : HASHES.computeIfAbsent(part, SeriesParts::hash);
  }

  private static OtlpBytes message(byte[] part, int tag) {
    return part.length < CACHED_BYTES_MIN
        ? field(part, tag)
        : MESSAGES.computeIfAbsent(part, _ -> field(part, tag));
  }

  /** Decodes the parts into a series. */
  public Series toSeries(SeriesId id) {
    return new Series(
        id,
        metricMessage(),
        resourceMessage(),
        text(resource, OtlpTag.ResourceItems.SCHEMA_URL),
        scopeMessage(),
        scopeSchemaUrl(),
        attributeList());
  }

  /** The most that {@link #toSeries} copies. It shares a large resource or scope. */
  public long copiedBytes() {
    return (long) metric.length
        + Math.min(resource.length, CACHED_BYTES_MIN)
        + Math.min(scope.length, CACHED_BYTES_MIN);
  }

  public Metric metricMessage() {
    return metric.length < CACHED_BYTES_MIN
        ? metric(metric)
        : METRICS.computeIfAbsent(metric, SeriesParts::metric);
  }

  /** OTLP bytes of the Resource; empty if none was sent. */
  public OtlpBytes resourceMessage() {
    return resource(resource);
  }

  /** OTLP bytes of the InstrumentationScope; empty if none was sent. */
  public OtlpBytes scopeMessage() {
    return scope(scope);
  }

  /** OTLP bytes of the InstrumentationScope in a canonical part; empty if none was sent. */
  public static OtlpBytes scope(byte[] part) {
    return message(part, OtlpTag.ScopeItems.SCOPE);
  }

  /** The schema URL of the ScopeMetrics; empty if none was sent. */
  public String scopeSchemaUrl() {
    return text(scope, OtlpTag.ScopeItems.SCHEMA_URL);
  }

  /** OTLP bytes of a KeyValueList with the attributes of the data points. */
  public OtlpBytes attributeList() {
    return new OtlpBytes(attributes);
  }

  /** OTLP bytes of the Resource in a canonical part; empty if none was sent. */
  public static OtlpBytes resource(byte[] part) {
    return message(part, OtlpTag.ResourceItems.RESOURCE);
  }

  /** The metric of a canonical part. */
  public static Metric metric(byte[] part) {
    MetricView view = new MetricView().wrap(part, 0, part.length);
    return new Metric(
        text(view.name()),
        text(view.unit()),
        text(view.description()),
        type(view),
        view.temporality(),
        view.isMonotonic(),
        metadata(view.metadata().messages()));
  }

  /** The type of the metric of a canonical part. */
  public static MetricType type(byte[] part) {
    return type(new MetricView().wrap(part, 0, part.length));
  }

  /** The type of a metric, which must have data. */
  public static MetricType type(MetricView metric) {
    return MetricType.of(CanonicalOtlp.tagOf(metric.type()) >>> 3);
  }

  private static OtlpBytes metadata(SliceList messages) {
    if (messages.size() == 0) {
      return OtlpBytes.EMPTY;
    }
    WireWriter writer = new WireWriter(128);
    for (int i = 0; i < messages.size(); i++) {
      writer.bytes(OtlpTag.Values.VALUES, messages.array(), messages.offset(i), messages.length(i));
    }
    return new OtlpBytes(writer.toByteArray());
  }

  private static OtlpBytes field(byte[] part, int tag) {
    WireCursor cursor = new WireCursor().reset(part, 0, part.length);
    while (cursor.nextField()) {
      if (cursor.tag() == tag) {
        byte[] content = new byte[cursor.length()];
        System.arraycopy(part, cursor.offset(), content, 0, content.length);
        return new OtlpBytes(content);
      }
    }
    return OtlpBytes.EMPTY;
  }

  private static String text(byte[] part, int tag) {
    return new String(field(part, tag).array(), UTF_8);
  }

  private static String text(Slice slice) {
    return new String(slice.array(), slice.offset(), slice.length(), UTF_8);
  }
}
