package io.heliograph.cli.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Shorts;
import com.google.protobuf.CodedInputStream;
import io.heliograph.cli.prometheus.SourceSeries.Item;
import io.heliograph.cli.prometheus.SourceSeries.Kind;
import io.heliograph.cli.transfer.TransferException;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.snappy.Snappy;
import io.heliograph.wire.MalformedOtlpException;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireCursor;
import io.heliograph.wire.WireWriter;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;

/**
 * The messages of remote read. A response has either samples, which Prometheus and this class hold
 * in memory at once, or a stream of compressed chunks. Only their sizes are read from the chunks,
 * because their encodings change between releases.
 */
final class RemoteRead {

  /** Far above the size of a planned read. */
  static final int RESPONSE_BYTES_MAX = 256 << 20;

  /** Prometheus cuts frames at 1 MiB by default. */
  private static final int FRAME_BYTES_MAX = 64 << 20;

  private static final int STREAMED_CHUNKS = 1;
  private static final int XOR = 1;
  private static final int HISTOGRAM = 2;
  private static final int FLOAT_HISTOGRAM = 3;
  private static final int XOR2 = 4;

  /** A chunk starts with its sample count in two bytes. Some encodings keep flags above it. */
  private static final int SAMPLE_COUNT_MASK = 0x3FFF;

  private static final int FLOAT_BYTES = 16;
  private static final int HISTOGRAM_BYTES = 256;

  /** The approximate growth of a histogram's buckets when they are decoded. */
  private static final int BUCKET_EXPANSION = 16;

  private static final String HISTOGRAM_ADVICE =
      "upgrade Prometheus, or exclude its native histograms with --match";

  private RemoteRead() {}

  /**
   * Prometheus 2.42 cannot stream a recorded histogram whose counts decrease. It responds with 500,
   * or appends the error to the stream. Both look transient, but every retry fails too.
   */
  static void checkEncodingError(String response) {
    if (response.contains("chunk while re-encoding")) {
      throw new TransferException(
          "the source cannot encode a native histogram for remote read; " + HISTOGRAM_ADVICE);
    }
  }

  /**
   * Prometheus 2.42 returns a series of native histograms without its samples, and without an
   * error. Only its chunks show that it has some.
   *
   * @param histogramMillis see {@link #sizes}
   */
  static void requireHistograms(
      List<SourceSeries> response, Period period, Map<String, Long> histogramMillis) {
    if (response.stream()
        .flatMap(series -> series.items().stream())
        .anyMatch(item -> item.kind() == Kind.HISTOGRAM)) {
      return;
    }
    for (SourceSeries series : response) {
      String name = series.labels().metricName();
      Long time = histogramMillis.get(name);
      if (time != null && period.startMillis() <= time && time < period.endMillis()) {
        throw new TransferException(
            "the source's remote read omits the native histograms of "
                + name
                + "; "
                + HISTOGRAM_ADVICE);
      }
    }
  }

  /** A compressed request with one query per selector. */
  static byte[] request(List<List<LabelMatcher>> selectors, Period period, boolean isStreamed) {
    WireWriter out = new WireWriter();
    for (List<LabelMatcher> matchers : selectors) {
      out.begin(Prompb.READ_QUERIES)
          .varint(Prompb.QUERY_START, period.startMillis())
          .varint(Prompb.QUERY_END, period.endMillis() - 1);
      for (LabelMatcher matcher : matchers) {
        out.begin(Prompb.QUERY_MATCHERS)
            .varint(Prompb.MATCHER_TYPE, type(matcher))
            .string(Prompb.MATCHER_NAME, matcher.name())
            .string(Prompb.MATCHER_VALUE, matcher.value())
            .end();
      }
      out.end();
    }
    if (isStreamed) {
      out.varint(Prompb.READ_RESPONSE_TYPES, STREAMED_CHUNKS);
    }
    return Snappy.encode(out.array(), out.size());
  }

  private static int type(LabelMatcher matcher) {
    return switch (matcher.kind()) {
      case EQUAL -> 0;
      case NOT_EQUAL -> 1;
      case REGEX -> 2;
      case NOT_REGEX -> 3;
    };
  }

  /** Reads a response with samples. A series may be empty, or be listed once per query. */
  static List<SourceSeries> series(byte[] compressed) throws IOException {
    byte[] bytes = Snappy.decode(compressed, RESPONSE_BYTES_MAX);
    List<SourceSeries> found = new ArrayList<>();
    try {
      forEach(
          new Slice().wrap(bytes, 0, bytes.length),
          Prompb.RESPONSE_RESULTS,
          result ->
              forEach(
                  result,
                  Prompb.SERIES,
                  series -> found.add(new SourceSeries(labels(series), items(series)))));
    } catch (MalformedOtlpException e) {
      throw malformed(e);
    }
    return found;
  }

  private static List<Item> items(Slice series) {
    List<Item> items = new ArrayList<>();
    forEach(
        series,
        Prompb.SERIES_SAMPLES,
        one -> items.add(item(Kind.FLOAT, one, Prompb.SAMPLE_TIMESTAMP, Prompb.SAMPLE_VALUE)));
    forEach(
        series,
        Prompb.SERIES_HISTOGRAMS,
        one ->
            items.add(item(Kind.HISTOGRAM, one, Prompb.HISTOGRAM_TIMESTAMP, Prompb.HISTOGRAM_SUM)));
    return items;
  }

  private static Item item(Kind kind, Slice message, int timeTag, int valueTag) {
    long unixMillis = 0;
    double value = 0;
    for (WireCursor field = new WireCursor().reset(message); field.nextField(); ) {
      if (field.tag() == timeTag) {
        unixMillis = field.varint();
      } else if (field.tag() == valueTag) {
        value = field.float64();
      }
    }
    return new Item(kind, unixMillis, value, message);
  }

  /**
   * Reads a stream of chunks, and estimates the bytes of each metric's samples, by its name.
   *
   * @param histogramMillis gets the time of one sample of each metric that has native histograms
   */
  static SortedMap<String, Long> sizes(InputStream stream, Map<String, Long> histogramMillis)
      throws IOException {
    SortedMap<String, Long> sizes = new TreeMap<>();
    DataInputStream in = new DataInputStream(stream);
    for (int first = in.read(); first >= 0; first = in.read()) {
      try {
        forEach(
            frame(first, in),
            Prompb.SERIES,
            series -> {
              String name = labels(series).metricName();
              sizes.merge(name, size(series, time -> histogramMillis.put(name, time)), Long::sum);
            });
      } catch (MalformedOtlpException e) {
        throw malformed(e);
      }
    }
    return sizes;
  }

  /** A frame is its length as a varint, a big-endian CRC-32C, and a ChunkedReadResponse. */
  private static Slice frame(int firstByte, DataInputStream in) throws IOException {
    int length = CodedInputStream.readRawVarint32(firstByte, in);
    if (length < 0 || length > FRAME_BYTES_MAX) {
      throw new IOException("frame of " + length + " bytes (expected: at most 64 MiB)");
    }
    int expected = in.readInt();
    byte[] frame = in.readNBytes(length);
    CRC32C checksum = new CRC32C();
    checksum.update(frame);
    if (frame.length < length || (int) checksum.getValue() != expected) {
      checkEncodingError(new String(frame, UTF_8));
      throw new IOException("a frame of the response is truncated or corrupt");
    }
    return new Slice().wrap(frame, 0, length);
  }

  private static long size(Slice series, LongConsumer histogramTimes) {
    long bytes = series.length();
    for (WireCursor field = new WireCursor().reset(series); field.nextField(); ) {
      if (field.tag() == Prompb.CHUNKED_SERIES_CHUNKS) {
        bytes += decodedSize(new Slice().wrap(field), histogramTimes);
      }
    }
    return bytes;
  }

  private static long decodedSize(Slice chunk, LongConsumer histogramTimes) {
    long firstMillis = 0;
    long type = 0;
    long samples = 0;
    for (WireCursor field = new WireCursor().reset(chunk); field.nextField(); ) {
      if (field.tag() == Prompb.CHUNK_TYPE) {
        type = field.varint();
      } else if (field.tag() == Prompb.CHUNK_MIN_TIME) {
        firstMillis = field.varint();
      } else if (field.tag() == Prompb.CHUNK_DATA && field.length() >= 2) {
        Slice data = new Slice().wrap(field);
        samples = Shorts.fromBytes(data.byteAt(0), data.byteAt(1)) & SAMPLE_COUNT_MASK;
      }
    }
    if (type == HISTOGRAM || type == FLOAT_HISTOGRAM) {
      histogramTimes.accept(firstMillis);
    }
    return type == XOR || type == XOR2
        ? samples * FLOAT_BYTES
        : samples * HISTOGRAM_BYTES + (long) chunk.length() * BUCKET_EXPANSION;
  }

  private static Labels labels(Slice series) {
    Map<String, String> labels = new HashMap<>();
    forEach(
        series,
        Prompb.LABELS,
        label -> labels.put(text(label, Prompb.LABEL_NAME), text(label, Prompb.LABEL_VALUE)));
    return Labels.of(labels);
  }

  private static String text(Slice message, int tag) {
    Slice last = new Slice();
    forEach(message, tag, last::wrap);
    return last.utf8();
  }

  private static void forEach(Slice message, int tag, Consumer<Slice> visitor) {
    for (WireCursor field = new WireCursor().reset(message); field.nextField(); ) {
      if (field.tag() == tag) {
        visitor.accept(new Slice().wrap(field));
      }
    }
  }

  private static IOException malformed(MalformedOtlpException cause) {
    return new IOException("not a remote read response: " + cause.getMessage(), cause);
  }
}
