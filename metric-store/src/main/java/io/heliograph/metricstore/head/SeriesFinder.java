package io.heliograph.metricstore.head;

import io.heliograph.metricstore.index.ByteKeys;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.series.CanonicalOtlp;
import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.ResourceView;
import io.heliograph.wire.ScopeView;
import io.heliograph.wire.SliceList;
import io.heliograph.wire.WireWriter;
import io.heliograph.wire.metric.MetricView;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the series of points in a generation, and adds new series within the limits.
 *
 * <p>Exporters repeat their series in the same order, so the successor of the last series is tried
 * first. Any other known series costs two lookups: the point's attribute bytes, and the four
 * ordinals. No strings are allocated. Requires the generation's write lock.
 */
final class SeriesFinder {

  static final int NONE = -1;

  static final int DELTA = 1;
  private static final int METRIC = PartKind.METRIC.index();
  private static final byte[] OVERFLOW = Generation.OVERFLOW_ATTRIBUTES;

  private final CanonicalOtlp canonical = new CanonicalOtlp();

  /** A part as it was sent, in the same message layout as a canonical part. */
  private final WireWriter sent = new WireWriter();

  private Generation generation = new Generation(0);
  private SeriesLimits limits = SeriesLimits.none();
  private MetadataPolicy policy = MetadataPolicy.SEPARATE;
  private @Nullable Generation predecessor;

  /** The current metric's group of {@link MetricVariants}; NONE if it would start one. */
  private int group;

  private boolean hasMetadata;
  private boolean isSummable;

  /** The series that is expected next. */
  private int expected;

  /** The ordinals of the current parts, by kind; NONE for a new part. */
  private final int[] ordinals = new int[PartKind.COUNT];

  /** The canonical bytes of new parts, by kind. */
  private final byte[][] parts = new byte[PartKind.COUNT][];

  /**
   * @param ended an earlier generation of the tenant that no longer changes, if one is in memory
   */
  void begin(Generation into, @Nullable Generation ended, FrameApplier.Bounds bounds) {
    generation = into;
    predecessor = ended;
    limits = bounds.limits();
    policy = bounds.metadata();
  }

  /** Lets the earlier generation be freed. */
  void end() {
    predecessor = null;
  }

  void resource(ResourceView resource) {
    sent.reset();
    sent.bytesUnlessDefault(OtlpTag.ResourceItems.RESOURCE, resource.message());
    sent.bytesUnlessDefault(OtlpTag.ResourceItems.SCHEMA_URL, resource.schemaUrl());
    if (!findSent(PartKind.RESOURCE)) {
      find(PartKind.RESOURCE, canonical.resource(resource));
    }
  }

  void scope(ScopeView scope) {
    sent.reset();
    sent.bytesUnlessDefault(OtlpTag.ScopeItems.SCOPE, scope.message());
    sent.bytesUnlessDefault(OtlpTag.ScopeItems.SCHEMA_URL, scope.schemaUrl());
    if (!findSent(PartKind.SCOPE)) {
      find(PartKind.SCOPE, canonical.scope(scope));
    }
  }

  void metric(MetricView metric) {
    isSummable = metric.temporality() == DELTA;
    sent.reset();
    CanonicalOtlp.putMetricWithoutMetadata(sent, metric);
    putSent(OtlpTag.Metric.METADATA, metric.metadata());
    if (!findSent(PartKind.METRIC)) {
      find(PartKind.METRIC, canonical.metric(metric));
    }
    MetricVariants variants = generation.metrics();
    boolean isNew = ordinals[METRIC] == NONE;
    group = isNew ? variants.group(parts[METRIC]) : variants.group(ordinals[METRIC]);
    hasMetadata =
        isNew ? variants.hasMetadata(parts[METRIC]) : variants.hasMetadata(ordinals[METRIC]);
  }

  /** Whether the points of the current metric can go to an overflow series. */
  boolean isSummable() {
    return isSummable;
  }

  /** The metric of the last call of {@link #metric}. */
  Metric currentMetric() {
    int ordinal = ordinals[METRIC];
    return SeriesParts.metric(
        ordinal == NONE ? parts[METRIC] : generation.part(PartKind.METRIC, ordinal));
  }

  private void putSent(int tag, AttributesView attributes) {
    SliceList messages = attributes.messages();
    for (int i = 0; i < messages.size(); i++) {
      sent.bytes(tag, messages.array(), messages.offset(i), messages.length(i));
    }
  }

  /** Looks up the bytes in {@link #sent}. */
  private boolean findSent(PartKind kind) {
    ordinals[kind.index()] = ordinal(kind, sent.array(), sent.size());
    return ordinals[kind.index()] != NONE;
  }

  /** The part whose canonical bytes or alias equal the start of the array, or NONE. */
  private int ordinal(PartKind kind, byte[] array, int length) {
    PartDictionary dictionary = generation.dictionary(kind);
    // The last series comes second: a batch or a backfill has several of its points in a row.
    for (int series = expected; series >= Math.max(0, expected - 1); series--) {
      if (generation.isDefined(series)) {
        int ordinal = generation.ordinal(kind, series);
        byte[] part = dictionary.part(ordinal);
        if (Arrays.equals(part, 0, part.length, array, 0, length)) {
          return ordinal;
        }
      }
    }
    return dictionary.find(ByteKeys.hash(array, 0, length), array, 0, length);
  }

  /** Looks up a part by its canonical bytes, if they differ from the sent bytes. */
  private void find(PartKind kind, byte[] part) {
    parts[kind.index()] = part;
    if (!isAsSent(part)) {
      PartDictionary dictionary = generation.dictionary(kind);
      int ordinal = dictionary.find(part);
      ordinals[kind.index()] = ordinal;
      if (ordinal != NONE) {
        addAlias(dictionary, ordinal);
      }
    }
  }

  private boolean isAsSent(byte[] part) {
    return Arrays.equals(part, 0, part.length, sent.array(), 0, sent.size());
  }

  private void addAlias(PartDictionary dictionary, int ordinal) {
    int hash = ByteKeys.hash(sent.array(), 0, sent.size());
    dictionary.addAlias(hash, sent.array(), 0, sent.size(), ordinal);
  }

  /** The series of a point of the current metric; NONE if it is new and a limit is reached. */
  int series(AttributesView attributes) {
    int series = existing(attributes);
    if (series == NONE && (hasRoom(false) || (isCopy() && hasRoom(true)))) {
      series = define();
    }
    expected = series + 1;
    return series;
  }

  private boolean hasRoom(boolean isCopy) {
    return limits.hasRoom(generation, group, seriesOfMetric(), newPartBytes(), isCopy);
  }

  private boolean isCopy() {
    return generation.replicas().isCopy(ordinals, group, parts[PartKind.ATTRIBUTES.index()]);
  }

  /** The same as {@link #series}, without creating one. */
  int existing(AttributesView attributes) {
    sent.reset();
    SentAttributes.write(attributes.messages(), sent);
    if (!findSent(PartKind.ATTRIBUTES)) {
      find(PartKind.ATTRIBUTES, canonicalAttributes(attributes));
    }
    return knownSeries();
  }

  /**
   * Most series continue in the next generation. While both are in memory, they share the bytes.
   */
  private byte[] canonicalAttributes(AttributesView attributes) {
    byte[] part =
        canonical.isSorted(attributes.messages())
            ? sent.toByteArray()
            : canonical.attributes(attributes);
    if (predecessor == null) {
      return part;
    }
    PartDictionary earlier = predecessor.dictionary(PartKind.ATTRIBUTES);
    int ordinal = earlier.find(part);
    return ordinal == NONE ? part : earlier.part(ordinal);
  }

  /** Gives a series the current metric's metadata if it has none, and returns whether it did. */
  boolean describe(int series) {
    int metric = generation.ordinal(PartKind.METRIC, series);
    if (metric == ordinals[METRIC]
        || policy != MetadataPolicy.JOIN_AND_DESCRIBE
        || !hasMetadata
        || generation.metrics().hasMetadata(metric)
        || (ordinals[METRIC] == NONE && !limits.hasRoomForParts(generation, newPartBytes()))) {
      return false;
    }
    defineParts();
    generation.describe(series, ordinals[METRIC]);
    return true;
  }

  /**
   * The current metric's overflow series, for points that {@link #series} rejected; NONE if the
   * values cannot be summed or the overflow series also exceeds the limits.
   */
  int overflow() {
    if (!isSummable) {
      return NONE;
    }
    int known = existingOverflow();
    return known != NONE || !limits.hasRoomForOverflow(generation, seriesOfMetric(), newPartBytes())
        ? known
        : define();
  }

  /** The same, without creating the series. */
  int existingOverflow() {
    parts[PartKind.ATTRIBUTES.index()] = OVERFLOW;
    ordinals[PartKind.ATTRIBUTES.index()] =
        generation.dictionary(PartKind.ATTRIBUTES).find(OVERFLOW);
    return knownSeries();
  }

  private int seriesOfMetric() {
    int metric = policy == MetadataPolicy.SEPARATE ? ordinals[METRIC] : group;
    return metric == NONE ? 0 : generation.metrics().seriesOf(metric, policy);
  }

  private long newPartBytes() {
    long bytes = 0;
    for (int i = 0; i < PartKind.COUNT; i++) {
      bytes += ordinals[i] == NONE ? parts[i].length : 0;
    }
    return bytes;
  }

  private int knownSeries() {
    SeriesTable table = generation.table();
    if (table.isDefined(expected) && table.consistsOf(expected, ordinals)) {
      return expected;
    }
    if (group == NONE || ordinals[PartKind.ATTRIBUTES.index()] == NONE) {
      return NONE;
    }
    int series = table.find(ordinals, group);
    return series == NONE || table.consistsOf(series, ordinals) || mayJoin(series) ? series : NONE;
  }

  /** Whether the current point may go to a series that has another variant of its metric. */
  private boolean mayJoin(int series) {
    return switch (policy) {
      case SEPARATE -> false;
      case JOIN ->
          !hasMetadata
              || !generation.metrics().hasMetadata(generation.ordinal(PartKind.METRIC, series));
      case JOIN_AND_DESCRIBE -> true;
    };
  }

  /** Adds the series and its new parts. */
  private int define() {
    defineParts();
    return generation.define(ordinals);
  }

  private void defineParts() {
    for (PartKind kind : PartKind.all()) {
      int i = kind.index();
      if (ordinals[i] == NONE) {
        ordinals[i] = generation.define(kind, parts[i]);
      }
    }
    group = generation.metrics().group(ordinals[METRIC]);
  }
}
