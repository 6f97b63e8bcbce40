package io.heliograph.receiver.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.receiver.translation.DefectException;
import io.heliograph.receiver.translation.LabelSet;
import io.heliograph.receiver.translation.PushLabel;
import io.heliograph.wire.Longs;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireWriter;
import io.heliograph.wire.metric.PrometheusMetadata;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Writes Prometheus series as an OTLP metrics request.
 *
 * <p>The job and instance labels become the resource. Other labels become data point attributes
 * with unchanged names. A metric's metadata records that it came from Prometheus, so that PromQL
 * adds no suffix to its name.
 *
 * <p>Consecutive series share their resource and metric messages. After {@link #finish} the output
 * is a complete request, and more can be appended. Confined to one thread.
 */
final class SeriesWriter {

  /** The staleness marker: the sample value that ends a series. */
  static final long STALE_MARKER_BITS = 0x7ff0000000000002L;

  static final byte[] METRIC_NAME = "__name__".getBytes(UTF_8);
  static final byte[] JOB = "job".getBytes(UTF_8);
  static final byte[] INSTANCE = "instance".getBytes(UTF_8);

  /** The suffixes of the counters of classic histograms and summaries. */
  private static final byte[][] COUNTING_SUFFIXES = {
    "_bucket".getBytes(UTF_8), "_count".getBytes(UTF_8), "_sum".getBytes(UTF_8)
  };

  // Nothing writes to these slices.
  private static final Slice ABSENT = new Slice();
  private static final Slice SERIES_KEY = utf8(PrometheusMetadata.SERIES);
  private static final Slice SAMPLES = utf8(PrometheusMetadata.SAMPLES);
  private static final Slice EXEMPLARS = utf8(PrometheusMetadata.EXEMPLARS);
  private static final Slice TYPE_KEY = utf8(PrometheusMetadata.TYPE);
  private static final Map<PrometheusType, Slice> TYPE_NAMES = typeNames();

  private static final int CUMULATIVE = 2;
  private static final int NO_RECORDED_VALUE = 1;

  private final WireWriter out;
  private final Slice job = new Slice();
  private final Slice instance = new Slice();
  private final Slice name = new Slice();
  private MetricMetadata metadata = MetricMetadata.UNKNOWN;
  private @Nullable String team;
  private LabelSet labels = new LabelSet();

  /** The indexes of the labels that are neither in the resource nor the metric's name. */
  private final Longs attributes = new Longs();

  /** The current series if it was read on the fast path, in place of its labels; otherwise null. */
  private @Nullable FastPathSeries fastPath;

  private boolean isResourceOpen;

  /** The kind of the open metric; null if none is open. */
  private @Nullable PointKind openKind;

  SeriesWriter(WireWriter out) {
    this.out = out;
  }

  /** Starts a series for the points that follow. */
  void begin(LabelSet series, MetricMetadata newMetadata) throws DefectException {
    Slice newName = ABSENT;
    Slice newJob = ABSENT;
    Slice newInstance = ABSENT;
    attributes.clear();
    for (int i = 0; i < series.size(); i++) {
      PushLabel label = series.at(i);
      if (label.isNamed(METRIC_NAME)) {
        newName = label.value();
      } else if (label.isNamed(JOB)) {
        newJob = label.value();
      } else if (label.isNamed(INSTANCE)) {
        newInstance = label.value();
      } else {
        attributes.add(i);
      }
    }
    if (newName.isEmpty()) {
      throw new DefectException(SeriesDefect.NO_METRIC_NAME);
    }
    begin(newName, newJob, newInstance, newMetadata);
    labels = series;
    fastPath = null;
  }

  /** Starts a fast-path series, which has only samples. */
  void begin(FastPathSeries series, MetricMetadata newMetadata) {
    begin(series.name(), series.job(), series.instance(), newMetadata);
    fastPath = series;
  }

  private void begin(Slice newName, Slice newJob, Slice newInstance, MetricMetadata newMetadata) {
    if (!job.contentEquals(newJob) || !instance.contentEquals(newInstance)) {
      finish();
    }
    if (!name.contentEquals(newName) || !metadata.equals(newMetadata)) {
      endMetric();
    }
    job.wrap(newJob);
    instance.wrap(newInstance);
    name.wrap(newName);
    metadata = newMetadata;
  }

  /**
   * Writes a sample.
   *
   * @param valueBits the raw bits of a double
   */
  void sample(SampleTime time, long valueBits) {
    PointKind kind = numberKind();
    beginPoint(kind, time);
    if (valueBits == STALE_MARKER_BITS) {
      out.varint(kind.flagsTag(), NO_RECORDED_VALUE);
    } else {
      out.fixed64(OtlpTag.NumberPoint.AS_DOUBLE, valueBits);
    }
    out.end();
  }

  private PointKind numberKind() {
    return switch (metadata.type()) {
      case COUNTER -> PointKind.COUNTER;
      case HISTOGRAM, SUMMARY -> isCounting() ? PointKind.COUNTER : PointKind.GAUGE;
      case INFO, STATE_SET -> PointKind.SUM;
      case UNKNOWN, GAUGE, GAUGE_HISTOGRAM -> PointKind.GAUGE;
    };
  }

  private boolean isCounting() {
    for (byte[] suffix : COUNTING_SUFFIXES) {
      int from = name.end() - suffix.length;
      if (from > name.offset()
          && Arrays.equals(name.array(), from, name.end(), suffix, 0, suffix.length)) {
        return true;
      }
    }
    return false;
  }

  void histogram(SampleTime time, NativeHistogram histogram) {
    PointKind kind = histogram.isCustom() ? PointKind.HISTOGRAM : PointKind.EXPONENTIAL_HISTOGRAM;
    beginPoint(kind, time);
    if (histogram.isStale()) {
      out.varint(kind.flagsTag(), NO_RECORDED_VALUE);
    } else if (histogram.isCustom()) {
      histogram.writeExplicit(out);
    } else {
      histogram.writeExponential(out);
    }
    out.end();
  }

  /**
   * Writes an exemplar of the series, on a point of its own.
   *
   * @param valueBits the raw bits of a double
   */
  void exemplar(SampleTime time, long valueBits, LabelSet exemplarLabels) {
    /*
     * The point's time is the exemplar's millisecond, with a hash of the exemplar as the
     * sub-millisecond part. Two exemplars in one millisecond thus become two points, and a resent
     * exemplar becomes the same point.
     */
    open(PointKind.EXEMPLARS);
    out.begin(OtlpTag.MetricData.DATA_POINTS);
    writeAttributes(PointKind.EXEMPLARS);
    int from = out.size();
    out.begin(OtlpTag.NumberPoint.EXEMPLARS);
    out.fixed64(OtlpTag.Exemplar.TIME_UNIX_NANO, time.unixNanos());
    out.fixed64(OtlpTag.Exemplar.AS_DOUBLE, valueBits);
    ExemplarLabels.write(exemplarLabels, out);
    out.end();
    CRC32C hash = new CRC32C();
    hash.update(out.array(), from, out.size() - from);
    out.fixed64(
        OtlpTag.NumberPoint.TIME_UNIX_NANO,
        time.unixNanos() + hash.getValue() % SampleTime.NANOS_PER_MILLI);
    out.varint(OtlpTag.NumberPoint.FLAGS, NO_RECORDED_VALUE).end();
  }

  /** Points of all kinds have their times in the same fields. */
  private void beginPoint(PointKind kind, SampleTime time) {
    open(kind);
    out.begin(OtlpTag.MetricData.DATA_POINTS);
    writeAttributes(kind);
    out.fixed64UnlessDefault(OtlpTag.NumberPoint.START_TIME_UNIX_NANO, time.startUnixNanos());
    out.fixed64(OtlpTag.NumberPoint.TIME_UNIX_NANO, time.unixNanos());
  }

  private void writeAttributes(PointKind kind) {
    if (fastPath != null) {
      fastPath.writeAttributes(out);
      return;
    }
    for (int i = 0; i < attributes.size(); i++) {
      labels.at((int) attributes.at(i)).write(out, kind.attributesTag());
    }
  }

  private void open(PointKind kind) {
    if (openKind == kind) {
      return;
    }
    endMetric();
    if (!isResourceOpen) {
      beginResource();
    }
    beginMetric(kind);
  }

  private void beginResource() {
    out.begin(OtlpTag.Request.RESOURCE).begin(OtlpTag.ResourceItems.RESOURCE);
    if (team != null) {
      writeText(OtlpTag.Resource.ATTRIBUTES, ServiceScope.TEAM_ATTRIBUTE, utf8(team));
    }
    if (!instance.isEmpty()) {
      writeText(OtlpTag.Resource.ATTRIBUTES, "service.instance.id", instance);
    }
    if (!job.isEmpty()) {
      writeJob();
    }
    out.end().begin(OtlpTag.ResourceItems.SCOPE_ITEMS);
    isResourceOpen = true;
  }

  private void writeJob() {
    String text = job.utf8();
    int slash = namespaceEnd(text);
    writeText(
        OtlpTag.Resource.ATTRIBUTES,
        "service.name",
        slash < 0 ? job : utf8(text.substring(slash + 1)));
    if (slash > 0) {
      writeText(OtlpTag.Resource.ATTRIBUTES, "service.namespace", utf8(text.substring(0, slash)));
    }
  }

  /** The service of the current series. */
  ServiceId service() {
    String text = job.utf8();
    int slash = namespaceEnd(text);
    return new ServiceId(text.substring(0, Math.max(0, slash)), text.substring(slash + 1));
  }

  /** Prometheus joins a service's namespace and name by a slash. Returns -1 without a namespace. */
  private static int namespaceEnd(String job) {
    int slash = job.indexOf('/');
    return slash > 0 && slash < job.length() - 1 && slash == job.lastIndexOf('/') ? slash : -1;
  }

  /**
   * Marks the series that follow as the results of rules of an owner, which is empty for no team.
   */
  void team(String newTeam) {
    if (!newTeam.equals(team)) {
      finish();
      team = newTeam;
    }
  }

  private void beginMetric(PointKind kind) {
    out.begin(OtlpTag.ScopeItems.ITEMS)
        .bytes(OtlpTag.Metric.NAME, name)
        .stringUnlessDefault(OtlpTag.Metric.DESCRIPTION, metadata.help())
        .stringUnlessDefault(OtlpTag.Metric.UNIT, metadata.unit());
    out.stringAttribute(
        OtlpTag.Metric.METADATA, SERIES_KEY, kind == PointKind.EXEMPLARS ? EXEMPLARS : SAMPLES);
    out.stringAttribute(
        OtlpTag.Metric.METADATA, TYPE_KEY, requireNonNull(TYPE_NAMES.get(metadata.type())));
    out.begin(kind.dataTag());
    if (kind.hasTemporality()) {
      out.varint(OtlpTag.MetricData.AGGREGATION_TEMPORALITY, CUMULATIVE);
    }
    if (kind == PointKind.COUNTER) {
      out.bool(OtlpTag.MetricData.IS_MONOTONIC, true);
    }
    openKind = kind;
  }

  private static Map<PrometheusType, Slice> typeNames() {
    Map<PrometheusType, Slice> names = new EnumMap<>(PrometheusType.class);
    for (PrometheusType type : PrometheusType.values()) {
      names.put(type, utf8(type.text()));
    }
    return names;
  }

  private static Slice utf8(String text) {
    return new Slice().wrapUtf8(text);
  }

  private void writeText(int tag, String key, Slice value) {
    out.stringAttribute(tag, utf8(key), value);
  }

  private void endMetric() {
    if (openKind != null) {
      out.end().end();
      openKind = null;
    }
  }

  /** Closes all open messages. */
  void finish() {
    endMetric();
    if (isResourceOpen) {
      out.end().end();
      isResourceOpen = false;
    }
  }
}
