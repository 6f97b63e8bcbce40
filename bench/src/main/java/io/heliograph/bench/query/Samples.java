package io.heliograph.bench.query;

import io.heliograph.api.v1.Condition;
import io.heliograph.bench.data.Requests;
import io.heliograph.wire.AnyValueType;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.KeyValueView;
import io.heliograph.wire.ResourceView;
import io.heliograph.wire.log.LogRecordView;
import io.heliograph.wire.log.LogVisitor;
import io.heliograph.wire.log.LogWalker;
import io.heliograph.wire.metric.ExponentialHistogramPointView;
import io.heliograph.wire.metric.HistogramPointView;
import io.heliograph.wire.metric.MetricView;
import io.heliograph.wire.metric.MetricVisitor;
import io.heliograph.wire.metric.MetricWalker;
import io.heliograph.wire.metric.NumberPointView;
import io.heliograph.wire.metric.SummaryPointView;
import io.heliograph.wire.trace.SpanView;
import io.heliograph.wire.trace.TraceVisitor;
import io.heliograph.wire.trace.TraceWalker;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Samples items to query, evenly across the requests that were sent. */
public final class Samples {

  private static final int TIMED_REQUESTS = 500;

  private static final byte[] SERVICE = "service.name".getBytes(StandardCharsets.UTF_8);

  /** Matches a rare word of letters and digits that is not part of a UUID or a number. */
  private static final Pattern NEEDLE =
      Pattern.compile("(?U)(?<![\\w.-])(?=[a-z]*[0-9])(?=[0-9]*[a-z])[a-z0-9]{6,}(?![\\w.-])");

  /** Matches an identifier in an attribute value, which makes the value unique to one trace. */
  private static final Pattern IDENTIFIER = Pattern.compile("[0-9a-f]{10,}");

  private Samples() {}

  /** A string attribute. */
  public record TextAttribute(String key, String value) {
    Condition equal() {
      return Filters.attribute(key, value);
    }
  }

  /**
   * A span.
   *
   * @param tag an attribute whose value many spans have
   * @param identifier an attribute whose value is unique to the span's trace
   */
  public record SpanSample(
      String traceId,
      String service,
      String name,
      long durationNanos,
      TextAttribute tag,
      TextAttribute identifier) {}

  /** A log record that belongs to a trace and has a rare word. */
  public record LogSample(String traceId, String needle) {}

  /** A series. */
  public record SeriesSample(String metric, String service) {}

  /**
   * Returns the first span with a tag and an identifier from each of about {@code count} requests.
   */
  public static List<SpanSample> spans(Requests requests, int count) {
    return new SpanSampler().walk(requests, count);
  }

  /** Returns about {@code count} trace IDs, sampled uniformly regardless of trace size. */
  public static List<String> traceIds(Requests requests, int count) {
    return new RootSampler().walk(requests, count);
  }

  /** Returns the first record with a rare word from each sampled request. */
  public static List<LogSample> logRecords(Requests requests, int count) {
    return new LogSampler().walk(requests, count);
  }

  /** Returns the first metric from each sampled request. */
  public static List<SeriesSample> series(Requests requests, int count) {
    return new SeriesSampler().walk(requests, count);
  }

  /** The earliest and latest data point timestamps in a sample of the requests. */
  public record PointTimes(Instant first, Instant last) {}

  public static PointTimes pointTimes(Requests requests) {
    TimeSampler times = new TimeSampler();
    var _ = times.walk(requests, TIMED_REQUESTS);
    return new PointTimes(instant(times.least), instant(times.greatest));
  }

  private static Instant instant(long unixNanos) {
    return Instant.ofEpochSecond(0, unixNanos);
  }

  /** Returns at most {@code count} evenly spaced request indexes. */
  public static int[] spread(Requests requests, int count) {
    int[] indexes = new int[Math.min(count, requests.size())];
    for (int i = 0; i < indexes.length; i++) {
      indexes[i] = (int) ((long) i * requests.size() / indexes.length);
    }
    return indexes;
  }

  /**
   * Visits requests of any signal. A subclass handles one kind of item, and may take one sample per
   * request.
   */
  private abstract static class Sampler<T> implements TraceVisitor, LogVisitor, MetricVisitor {
    private final List<T> samples = new ArrayList<>();
    String service = "";
    boolean isDone;

    final List<T> walk(Requests requests, int count) {
      for (int request : spread(requests, count)) {
        byte[] bytes = requests.request(request);
        isDone = false;
        switch (requests.signal()) {
          case TRACES -> new TraceWalker().walk(bytes, 0, bytes.length, this);
          case LOGS -> new LogWalker().walk(bytes, 0, bytes.length, this);
          case METRICS -> new MetricWalker().walk(bytes, 0, bytes.length, this);
        }
      }
      return samples;
    }

    final void take(T sample) {
      samples.add(sample);
      isDone = true;
    }

    @Override
    public final void resource(ResourceView resource) {
      int index = resource.attributes().indexOf(SERVICE);
      service = index < 0 ? "" : resource.attributes().at(index).value().content().utf8();
    }

    @Override
    public void span(SpanView span) {}

    @Override
    public void logRecord(LogRecordView logRecord) {}

    @Override
    public void metric(MetricView metric) {}

    @Override
    public void numberPoint(NumberPointView point) {}

    @Override
    public void histogramPoint(HistogramPointView point) {}

    @Override
    public void exponentialHistogramPoint(ExponentialHistogramPointView point) {}

    @Override
    public void summaryPoint(SummaryPointView point) {}
  }

  private static final class RootSampler extends Sampler<String> {

    @Override
    public void span(SpanView span) {
      if (!isDone && span.parentSpanIdBytes().length() == 0) {
        take(HexFormat.of().formatHex(span.traceId().toByteArray()));
      }
    }
  }

  private static final class SpanSampler extends Sampler<SpanSample> {

    @Override
    public void span(SpanView span) {
      if (isDone) {
        return;
      }
      TextAttribute tag = null;
      TextAttribute identifier = null;
      for (TextAttribute attribute : stringAttributes(span.attributes())) {
        if (IDENTIFIER.matcher(attribute.value()).find()) {
          identifier = attribute;
        } else {
          tag = attribute;
        }
      }
      if (tag != null && identifier != null) {
        take(
            new SpanSample(
                HexFormat.of().formatHex(span.traceId().toByteArray()),
                service,
                span.name().utf8(),
                span.endUnixNanos() - span.startUnixNanos(),
                tag,
                identifier));
      }
    }

    private static List<TextAttribute> stringAttributes(AttributesView attributes) {
      List<TextAttribute> stringAttributes = new ArrayList<>();
      for (int i = 0; i < attributes.size(); i++) {
        KeyValueView attribute = attributes.at(i);
        if (attribute.value().type() == AnyValueType.STRING) {
          stringAttributes.add(
              new TextAttribute(attribute.key().utf8(), attribute.value().content().utf8()));
        }
      }
      return stringAttributes;
    }
  }

  private static final class LogSampler extends Sampler<LogSample> {

    @Override
    public void logRecord(LogRecordView logRecord) {
      if (isDone || logRecord.body().type() != AnyValueType.STRING || !logRecord.hasTraceId()) {
        return;
      }
      // Later lines are stack traces, whose addresses repeat across records of the same failure.
      Matcher matcher = NEEDLE.matcher(firstLine(logRecord.body().content().utf8()));
      if (matcher.find()) {
        String traceId = HexFormat.of().formatHex(logRecord.traceId().toByteArray());
        take(new LogSample(traceId, matcher.group()));
      }
    }

    private static String firstLine(String text) {
      int end = text.indexOf('\n');
      return end < 0 ? text : text.substring(0, end);
    }
  }

  private static final class TimeSampler extends Sampler<Void> {
    private long least = Long.MAX_VALUE;
    private long greatest = Long.MIN_VALUE;

    @Override
    public void numberPoint(NumberPointView point) {
      least = Math.min(least, point.timeUnixNanos());
      greatest = Math.max(greatest, point.timeUnixNanos());
    }
  }

  private static final class SeriesSampler extends Sampler<SeriesSample> {
    @Override
    public void metric(MetricView metric) {
      if (!isDone) {
        take(new SeriesSample(metric.name().utf8(), service));
      }
    }
  }
}
