package io.heliograph.gateway.tempo;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.MediaType;
import io.heliograph.gateway.tempo.tempopb.Trace;
import io.heliograph.gateway.tempo.tempopb.TraceByIDResponse;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import java.util.List;
import java.util.stream.Collectors;

/** How the parts of a trace become one HTTP body. An object serves one answer. */
sealed interface TraceForm {

  MediaType mediaType();

  /**
   * Whether the body says something of the trace, too. Then one that isn't there is an empty one;
   * otherwise it is an error, as is one that isn't whole.
   */
  boolean hasEnvelope();

  /** The bytes that a part adds to the body. There is one at least, which may be empty. */
  HttpData part(List<ResourceSpans> spans);

  /**
   * The last bytes of the body.
   *
   * @param envelope what is said of the trace
   */
  HttpData end(TraceByIDResponse envelope);

  /**
   * A {@code TraceByIDResponse}, or a {@code Trace} alone, in pieces that add up to one message
   * when they are read.
   */
  record Protobuf(boolean hasEnvelope) implements TraceForm {

    @Override
    public MediaType mediaType() {
      return MediaType.PROTOBUF;
    }

    @Override
    public HttpData part(List<ResourceSpans> spans) {
      Trace trace = Trace.newBuilder().addAllResourceSpans(spans).build();
      return HttpData.wrap(
          hasEnvelope
              ? TraceByIDResponse.newBuilder().setTrace(trace).build().toByteArray()
              : trace.toByteArray());
    }

    @Override
    public HttpData end(TraceByIDResponse envelope) {
      return hasEnvelope ? HttpData.wrap(envelope.toByteArray()) : HttpData.empty();
    }
  }

  /** The same as JSON. */
  final class Json implements TraceForm {

    private final boolean hasEnvelope;
    private String separator;

    Json(boolean hasEnvelope) {
      this.hasEnvelope = hasEnvelope;
      // The trace alone has the name that its spans had before OTLP's.
      this.separator = hasEnvelope ? "{\"trace\":{\"resourceSpans\":[" : "{\"batches\":[";
    }

    @Override
    public MediaType mediaType() {
      return MediaType.JSON;
    }

    @Override
    public boolean hasEnvelope() {
      return hasEnvelope;
    }

    @Override
    public HttpData part(List<ResourceSpans> spans) {
      String begin = separator;
      separator = spans.isEmpty() ? "" : ",";
      return HttpData.ofUtf8(
          spans.stream().map(TempoJson::write).collect(Collectors.joining(",", begin, "")));
    }

    @Override
    public HttpData end(TraceByIDResponse envelope) {
      return HttpData.ofUtf8(hasEnvelope ? "]}," + TempoJson.write(envelope).substring(1) : "]}");
    }
  }
}
