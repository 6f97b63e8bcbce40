package io.heliograph.cli.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Ints;
import com.google.protobuf.UnknownFieldSet;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SeriesMatcher;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.snappy.Snappy;
import io.heliograph.wire.WireWriter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32C;

/** Serves float samples by remote read, without metadata or exemplars. Thread-safe. */
final class FakePrometheus implements AutoCloseable {

  private static final List<LabelMatcher.Kind> KINDS =
      List.of(
          LabelMatcher.Kind.EQUAL,
          LabelMatcher.Kind.NOT_EQUAL,
          LabelMatcher.Kind.REGEX,
          LabelMatcher.Kind.NOT_REGEX);

  enum Fault {
    UNAVAILABLE,
    TRUNCATED
  }

  /** The times of each series' samples. A sample's value is its time. */
  final Map<Labels, NavigableSet<Long>> series = new ConcurrentSkipListMap<>();

  /** For the next reads. */
  final Queue<Fault> faults = new ConcurrentLinkedQueue<>();

  final AtomicInteger largestResponseSamples = new AtomicInteger();

  /** If set, the server requires this tenant and has no configuration, like Mimir. */
  volatile Optional<String> tenant = Optional.empty();

  /** As JSON. */
  volatile String configuration = "[]";

  private final HttpServer server;
  private final Optional<String> authorization;

  FakePrometheus(HttpServer server, Optional<String> authorization) throws IOException {
    this.server = server;
    this.authorization = authorization;
    server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::respond);
    server.start();
  }

  int port() {
    return server.getAddress().getPort();
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      boolean isRead = exchange.getRequestURI().getPath().equals("/api/v1/read");
      boolean isConfiguration = exchange.getRequestURI().getPath().endsWith("/config");
      byte[] body =
          isRead
              ? read(exchange.getRequestBody().readAllBytes())
              : ("{\"status\":\"success\",\"data\":"
                      + (isConfiguration ? configuration : "[]")
                      + "}")
                  .getBytes(UTF_8);
      Fault fault = isRead && body.length > 0 ? faults.poll() : null;
      String given = exchange.getRequestHeaders().getFirst("Authorization");
      int status = fault == Fault.UNAVAILABLE ? 503 : 200;
      if (!tenant.equals(
          Optional.ofNullable(exchange.getRequestHeaders().getFirst("X-Scope-OrgID")))) {
        status = 401;
      } else if (tenant.isPresent() && isConfiguration) {
        status = 404;
      }
      exchange.getResponseHeaders().set("Connection", "close");
      exchange.sendResponseHeaders(
          authorization.equals(Optional.ofNullable(given)) ? status : 401, 0);
      exchange.getResponseBody().write(body, 0, body.length - (fault == Fault.TRUNCATED ? 1 : 0));
    }
  }

  private byte[] read(byte[] compressed) throws IOException {
    UnknownFieldSet request = UnknownFieldSet.parseFrom(Snappy.decode(compressed, 1 << 20));
    WireWriter samples = new WireWriter();
    WireWriter frames = new WireWriter();
    int count = 0;
    for (UnknownFieldSet query : messages(request, 1)) {
      SeriesMatcher matcher = matcher(query);
      samples.begin(Prompb.RESPONSE_RESULTS);
      for (Map.Entry<Labels, NavigableSet<Long>> one : series.entrySet()) {
        NavigableSet<Long> times =
            one.getValue().subSet(number(query, 1), true, number(query, 2), true);
        if (matcher.matches(one.getKey()) && !times.isEmpty()) {
          count += times.size();
          Prompb.write(one.getKey(), samples.begin(Prompb.SERIES));
          times.forEach(time ->
              samples
                  .begin(Prompb.SERIES_SAMPLES)
                  .float64(Prompb.SAMPLE_VALUE, time.doubleValue())
                  .varint(Prompb.SAMPLE_TIMESTAMP, time)
                  .end());
          samples.end();
          byte[] frame = frame(chunked(one.getKey(), times.size()));
          frames.raw(frame, 0, frame.length);
        }
      }
      samples.end();
    }
    if (request.hasField(2)) {
      return frames.toByteArray();
    }
    largestResponseSamples.accumulateAndGet(count, Math::max);
    return Snappy.encode(samples.array(), samples.size());
  }

  private static SeriesMatcher matcher(UnknownFieldSet query) throws IOException {
    List<LabelMatcher> matchers = new ArrayList<>();
    for (UnknownFieldSet one : messages(query, 3)) {
      matchers.add(new LabelMatcher(text(one, 2), KINDS.get((int) number(one, 1)), text(one, 3)));
    }
    return new SeriesMatcher(matchers);
  }

  /** A ChunkedReadResponse with only the header of an XOR chunk. */
  static byte[] chunked(Labels labels, int samples) {
    WireWriter out = new WireWriter();
    Prompb.write(labels, out.begin(Prompb.SERIES));
    return out.begin(Prompb.CHUNKED_SERIES_CHUNKS)
        .varint(Prompb.CHUNK_TYPE, 1)
        .bytes(Prompb.CHUNK_DATA, Arrays.copyOfRange(Ints.toByteArray(samples), 2, 4))
        .end()
        .end()
        .toByteArray();
  }

  static byte[] frame(byte[] message) {
    CRC32C checksum = new CRC32C();
    checksum.update(message);
    return new WireWriter()
        .varintValue(message.length)
        .raw(Ints.toByteArray((int) checksum.getValue()), 0, 4)
        .raw(message, 0, message.length)
        .toByteArray();
  }

  static List<UnknownFieldSet> messages(UnknownFieldSet owner, int field) throws IOException {
    List<UnknownFieldSet> messages = new ArrayList<>();
    for (var bytes : owner.getField(field).getLengthDelimitedList()) {
      messages.add(UnknownFieldSet.parseFrom(bytes));
    }
    return messages;
  }

  static long number(UnknownFieldSet owner, int field) {
    return owner.getField(field).getVarintList().getFirst();
  }

  static String text(UnknownFieldSet owner, int field) {
    return owner.getField(field).getLengthDelimitedList().getFirst().toStringUtf8();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
