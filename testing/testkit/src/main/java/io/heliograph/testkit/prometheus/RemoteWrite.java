package io.heliograph.testkit.prometheus;

import io.heliograph.testkit.prometheus.PrometheusSeries.Exemplar;
import io.heliograph.testkit.prometheus.PrometheusSeries.Sample;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** Encodes remote write requests as Prometheus does. */
public final class RemoteWrite {

  private RemoteWrite() {}

  /** Encodes a prometheus.WriteRequest. Metadata is sent separately; see {@link #metadata}. */
  public static byte[] version1(List<PrometheusSeries> series) {
    ProtobufMessage request = new ProtobufMessage();
    for (PrometheusSeries one : series) {
      ProtobufMessage message = labels(one.labels());
      one.samples().forEach(sample -> message.message(2, sample(sample)));
      for (Exemplar exemplar : one.exemplars()) {
        message.message(3, value(labels(exemplar.labels()), exemplar));
      }
      one.histograms().forEach(histogram -> message.message(4, histogram(histogram)));
      request.message(1, message);
    }
    return request.toByteArray();
  }

  /**
   * Encodes a prometheus.WriteRequest with a metric's metadata, which clients resend every minute.
   */
  public static byte[] metadata(String family, PrometheusSeries.Metadata metadata) {
    return new ProtobufMessage()
        .message(
            3,
            new ProtobufMessage()
                .varint(1, metadata.type())
                .text(2, family)
                .text(4, metadata.help())
                .text(5, metadata.unit()))
        .toByteArray();
  }

  private static ProtobufMessage labels(SortedMap<String, String> labels) {
    ProtobufMessage owner = new ProtobufMessage();
    labels.forEach(
        (name, value) -> owner.message(1, new ProtobufMessage().text(1, name).text(2, value)));
    return owner;
  }

  /** An io.prometheus.write.v2.Request. */
  public static byte[] version2(List<PrometheusSeries> series) {
    Map<String, Integer> symbols = new LinkedHashMap<>();
    symbols.put("", 0);
    List<ProtobufMessage> messages = new ArrayList<>();
    for (PrometheusSeries one : series) {
      ProtobufMessage message = references(one.labels(), symbols);
      for (Sample sample : one.samples()) {
        message.message(2, sample(sample).varint(3, sample.startUnixMillis()));
      }
      for (HistogramSample sample : one.histograms()) {
        message.message(3, histogram(sample).varint(17, sample.startUnixMillis()));
      }
      for (Exemplar exemplar : one.exemplars()) {
        message.message(4, value(references(exemplar.labels(), symbols), exemplar));
      }
      messages.add(
          message.message(
              5,
              new ProtobufMessage()
                  .varint(1, one.metadata().type())
                  .varint(3, symbol(one.metadata().help(), symbols))
                  .varint(4, symbol(one.metadata().unit(), symbols))));
    }
    ProtobufMessage request = new ProtobufMessage();
    symbols.keySet().forEach(symbol -> request.text(4, symbol));
    messages.forEach(message -> request.message(5, message));
    return request.toByteArray();
  }

  private static ProtobufMessage references(
      SortedMap<String, String> labels, Map<String, Integer> symbols) {
    long[] references = new long[2 * labels.size()];
    int next = 0;
    for (Map.Entry<String, String> label : labels.entrySet()) {
      references[next++] = symbol(label.getKey(), symbols);
      references[next++] = symbol(label.getValue(), symbols);
    }
    return new ProtobufMessage().packed(1, references);
  }

  private static int symbol(String text, Map<String, Integer> symbols) {
    return symbols.computeIfAbsent(text, absent -> symbols.size());
  }

  private static ProtobufMessage sample(Sample sample) {
    return new ProtobufMessage().fixed64(1, sample.valueBits()).varint(2, sample.unixMillis());
  }

  private static ProtobufMessage value(ProtobufMessage message, Exemplar exemplar) {
    return message.number(2, exemplar.value()).varint(3, exemplar.unixMillis());
  }

  private static ProtobufMessage histogram(HistogramSample sample) {
    ProtobufMessage message = new ProtobufMessage();
    if (sample.isFloat()) {
      message.number(2, sample.count()).number(7, sample.zeroCount());
    } else {
      message.varint(1, (long) sample.count()).varint(6, (long) sample.zeroCount());
    }
    message.number(3, sample.sum()).signed(4, sample.schema()).number(5, sample.zeroThreshold());
    buckets(message, 8, sample.negative(), sample.isFloat());
    buckets(message, 11, sample.positive(), sample.isFloat());
    return message
        .varint(15, sample.unixMillis())
        .packed(16, sample.bounds().stream().mapToDouble(Double::doubleValue).toArray());
  }

  /** Writes the bucket spans, followed by the deltas or counts. */
  private static void buckets(
      ProtobufMessage message, int field, SortedMap<Integer, Double> counts, boolean isFloat) {
    List<Integer> indexes = new ArrayList<>(counts.keySet());
    int end = 0;
    for (int from = 0; from < indexes.size(); ) {
      int to = from + 1;
      while (to < indexes.size() && indexes.get(to) == indexes.get(to - 1) + 1) {
        to++;
      }
      message.message(
          field, new ProtobufMessage().signed(1, indexes.get(from) - end).varint(2, to - from));
      end = indexes.get(to - 1) + 1;
      from = to;
    }
    if (isFloat) {
      message.packed(
          field + 2, counts.values().stream().mapToDouble(Double::doubleValue).toArray());
    } else {
      message.packed(field + 1, deltas(counts));
    }
  }

  /** Returns the zigzag-encoded differences between consecutive counts. */
  private static long[] deltas(SortedMap<Integer, Double> counts) {
    long[] deltas = new long[counts.size()];
    long before = 0;
    int next = 0;
    for (double count : counts.values()) {
      long delta = (long) count - before;
      deltas[next++] = (delta << 1) ^ (delta >> 63);
      before = (long) count;
    }
    return deltas;
  }

  /** Wraps the bytes in a Snappy block without compressing them. */
  public static byte[] snappy(byte[] plain) {
    ByteBuffer block = ByteBuffer.allocate(plain.length + 10).order(ByteOrder.LITTLE_ENDIAN);
    int rest = plain.length;
    while (rest > 0x7F) {
      block.put((byte) (rest | 0x80));
      rest >>>= 7;
    }
    block.put((byte) rest);
    if (plain.length > 0) {
      block.put((byte) (63 << 2)).putInt(plain.length - 1).put(plain);
    }
    return Arrays.copyOf(block.array(), block.position());
  }
}
