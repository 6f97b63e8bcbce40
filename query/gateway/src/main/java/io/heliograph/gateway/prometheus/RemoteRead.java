package io.heliograph.gateway.prometheus;

import static io.heliograph.gateway.prometheus.SampleFields.integer;
import static io.heliograph.gateway.prometheus.SampleFields.millis;
import static io.heliograph.gateway.prometheus.SampleFields.nested;
import static io.heliograph.gateway.prometheus.SampleFields.real;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnknownFieldSet;
import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.ResponseHeaders;
import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.NativeBuckets;
import io.heliograph.api.v1.QueriedHistogram;
import io.heliograph.api.v1.QueriedSeries;
import io.heliograph.api.v1.ReadSamplesRequest;
import io.heliograph.gateway.bridge.ApiCalls;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.snappy.Snappy;
import io.heliograph.syntax.Literals;
import io.heliograph.wire.WireWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/**
 * Remote read: responds to a {@code prometheus.ReadRequest} with a {@code ReadResponse}, the
 * response type that every client supports. Field numbers are from Prometheus's {@code prompb}.
 * Generated messages would take over three times the heap of the encoded response.
 */
final class RemoteRead {

  private static final int REQUEST_BYTES_MAX = 1 << 20;
  private static final int MAX_QUERIES = 100;

  /** The limit on all results before compression. The protocol puts them in one message. */
  private static final int RESPONSE_BYTES_MAX = 64 << 20;

  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final long MILLIS_MAX = Long.MAX_VALUE / NANOS_PER_MILLI - 1;
  private static final List<String> OPERATORS = List.of("=", "!=", "=~", "!~");
  private static final long SAMPLES = 0;

  private RemoteRead() {}

  static HttpResponse handle(ApiCalls calls, byte[] body) {
    WireWriter out = new WireWriter();
    for (ReadSamplesRequest query : queries(body)) {
      out.begin(nested(1));
      for (QueriedSeries series : SamplePaths.read(calls, query)) {
        write(out, series);
        if (out.size() > RESPONSE_BYTES_MAX) {
          throw ApiErrors.invalid(
              "queries", "more than 64 MiB of samples; select fewer series or a shorter range");
        }
      }
      out.end();
    }
    return HttpResponse.of(
        ResponseHeaders.builder(HttpStatus.OK)
            .contentType(MediaType.X_PROTOBUF)
            .set(HttpHeaderNames.CONTENT_ENCODING, "snappy")
            .build(),
        HttpData.wrap(Snappy.encode(out.array(), out.size())));
  }

  /**
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if the request is malformed or
   *     unsupported
   */
  static List<ReadSamplesRequest> queries(byte[] body) {
    try {
      UnknownFieldSet request = UnknownFieldSet.parseFrom(Snappy.decode(body, REQUEST_BYTES_MAX));
      checkResponseTypes(request.getField(2));
      List<ReadSamplesRequest> queries = new ArrayList<>();
      for (ByteString query : request.getField(1).getLengthDelimitedList()) {
        queries.add(query(UnknownFieldSet.parseFrom(query)));
      }
      if (queries.size() > MAX_QUERIES) {
        throw ApiErrors.invalid(
            "queries", queries.size() + " (expected: at most " + MAX_QUERIES + ")");
      }
      return queries;
    } catch (IOException e) {
      throw ApiErrors.invalid(
          "body", "unreadable (expected: a ReadRequest of at most 1 MiB in Snappy block format)");
    }
  }

  private static void checkResponseTypes(UnknownFieldSet.Field accepted) throws IOException {
    List<Long> types = new ArrayList<>(accepted.getVarintList());
    for (ByteString packed : accepted.getLengthDelimitedList()) {
      CodedInputStream in = packed.newCodedInput();
      while (!in.isAtEnd()) {
        types.add(in.readInt64());
      }
    }
    if (!types.isEmpty() && !types.contains(SAMPLES)) {
      throw ApiErrors.invalid(
          "accepted_response_types", "streamed responses are not supported; include SAMPLES");
    }
  }

  private static ReadSamplesRequest query(UnknownFieldSet query) throws IOException {
    StringJoiner selector = new StringJoiner(",", "{", "}");
    for (ByteString matcher : query.getField(3).getLengthDelimitedList()) {
      selector.add(matcher(UnknownFieldSet.parseFrom(matcher)));
    }
    long start = Math.clamp(number(query, 1), 0, MILLIS_MAX) * NANOS_PER_MILLI;
    // The last millisecond is included. In the API, an end of 0 would mean unbounded.
    long end = (Math.clamp(number(query, 2), 0, MILLIS_MAX) + 1) * NANOS_PER_MILLI;
    return ReadSamplesRequest.newBuilder()
        .addSelectors(selector.toString())
        .setRange(TimeRanges.of(start, Math.max(start, end)))
        .build();
  }

  private static String matcher(UnknownFieldSet matcher) {
    long type = number(matcher, 1);
    if (type < 0 || type >= OPERATORS.size()) {
      throw ApiErrors.invalid("matchers", "type " + type + " (expected: EQ, NEQ, RE or NRE)");
    }
    return quoted(matcher, 2) + OPERATORS.get((int) type) + quoted(matcher, 3);
  }

  private static long number(UnknownFieldSet message, int field) {
    List<Long> values = message.getField(field).getVarintList();
    return values.isEmpty() ? 0 : values.getLast();
  }

  private static String quoted(UnknownFieldSet message, int field) {
    List<ByteString> values = message.getField(field).getLengthDelimitedList();
    return Literals.quoted(values.isEmpty() ? "" : values.getLast().toStringUtf8());
  }

  private static void write(WireWriter out, QueriedSeries series) {
    out.begin(nested(1));
    SampleFields.writeLabels(out, series.getLabelsMap());
    for (int i = 0; i < series.getValuesCount(); i++) {
      out.begin(nested(2))
          .float64(real(1), series.getValues(i))
          .varint(integer(2), millis(series.getTimesUnixNano(i)))
          .end();
    }
    series.getHistogramsList().forEach(histogram -> write(out, histogram));
    out.end();
  }

  private static void write(WireWriter out, QueriedHistogram histogram) {
    NativeBuckets buckets = histogram.getNativeBuckets();
    out.begin(nested(4))
        .float64(real(2), histogram.getCount())
        .float64(real(3), histogram.getSum())
        .sint32(integer(4), buckets.getSchema())
        .float64(real(5), buckets.getZeroThreshold())
        .float64(real(7), buckets.getZeroCount());
    if (buckets.getNegativeCountsCount() > 0) {
      SampleFields.writeBuckets(
          out, 8, buckets.getNegativeOffset(), buckets.getNegativeCountsList());
    }
    if (buckets.getPositiveCountsCount() > 0) {
      SampleFields.writeBuckets(
          out, 11, buckets.getPositiveOffset(), buckets.getPositiveCountsList());
    }
    int resetHint = buckets.getIsGauge() ? 3 : buckets.getIsReset() ? 1 : 0;
    out.varint(integer(14), resetHint).varint(integer(15), millis(histogram.getTimeUnixNano()));
    SampleFields.writeReals(out, 16, buckets.getCustomBoundsList());
    out.end();
  }
}
