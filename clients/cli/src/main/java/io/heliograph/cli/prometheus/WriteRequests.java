package io.heliograph.cli.prometheus;

import io.heliograph.cli.prometheus.SourceSeries.Item;
import io.heliograph.snappy.Snappy;
import io.heliograph.wire.WireWriter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Cuts series into requests of remote write 1.0, whose items have the same encoding as those of
 * remote read. Each request repeats its metrics' metadata, because any server may receive it.
 */
final class WriteRequests {

  static final String PATH = "/prometheus/api/v1/write";
  static final Map<String, String> HEADERS =
      Map.of("Content-Type", "application/x-protobuf", "Content-Encoding", "snappy");

  /** The size as OTLP, where each item has the labels of its series. */
  private static final long TRANSLATED_BYTES_MAX = 4 << 20;

  /** The target makes room for the series of a backfill between requests. */
  private static final int SERIES_MAX = 500;

  /** A compressed request. It is never compared. */
  @SuppressWarnings("ArrayRecordComponent")
  record Request(byte[] body, long items) {}

  private final Map<String, byte[]> metadata;
  private final List<Request> requests = new ArrayList<>();
  private final WireWriter out = new WireWriter();
  private final Set<String> described = new HashSet<>();
  private int seriesCount;
  private long items;
  private long translatedBytes;

  private WriteRequests(Map<String, byte[]> metadata) {
    this.metadata = metadata;
  }

  /**
   * @param metadata see {@link PrometheusJson#metadata}
   */
  static List<Request> of(List<SourceSeries> all, Map<String, byte[]> metadata) {
    WriteRequests writer = new WriteRequests(metadata);
    for (SourceSeries series : all) {
      for (int next = 0; next < series.items().size(); ) {
        next = writer.add(series, next);
      }
    }
    writer.flush();
    return writer.requests;
  }

  /** Adds the items from an index that fit the request, and returns the index after them. */
  private int add(SourceSeries series, int from) {
    String name = series.labels().metricName();
    describe(name);
    describe(name.substring(0, Math.max(0, name.lastIndexOf('_'))));
    int start = out.size();
    Prompb.write(series.labels(), out.begin(Prompb.SERIES));
    int labelBytes = out.size() - start;
    int next = from;
    while (next < series.items().size() && translatedBytes < TRANSLATED_BYTES_MAX) {
      Item item = series.items().get(next++);
      out.bytes(item.kind().tag, item.message());
      translatedBytes += labelBytes + item.message().length();
    }
    out.end();
    items += next - from;
    seriesCount++;
    if (seriesCount == SERIES_MAX || translatedBytes >= TRANSLATED_BYTES_MAX) {
      flush();
    }
    return next;
  }

  private void describe(String family) {
    byte[] fields = metadata.get(family);
    if (fields != null && described.add(family)) {
      out.raw(fields, 0, fields.length);
    }
  }

  private void flush() {
    if (items > 0) {
      requests.add(new Request(Snappy.encode(out.array(), out.size()), items));
    }
    out.reset();
    described.clear();
    seriesCount = 0;
    items = 0;
    translatedBytes = 0;
  }
}
