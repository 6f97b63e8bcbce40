package io.heliograph.query.trace;

import com.google.protobuf.ByteString;
import io.heliograph.api.v1.GetTraceResponse;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.query.call.ResponseStream;
import io.heliograph.tracestore.read.TraceParts;

/**
 * Sends a trace's parts as the store encodes them, which works because {@link GetTraceResponse} has
 * its spans in the same field. Each part is held until the next arrives, so that the last can carry
 * the statistics and most traces need one message. Confined to one read.
 */
final class TraceResponseSender implements TraceParts {

  private final ResponseStream<ByteString> responses;
  private ByteString pendingPart = ByteString.EMPTY;

  TraceResponseSender(ResponseStream<ByteString> responses) {
    this.responses = responses;
  }

  @Override
  public void part(byte[] source, int offset, int length) {
    if (!pendingPart.isEmpty()) {
      responses.sendWhileReading(pendingPart);
    }
    pendingPart = ByteString.copyFrom(source, offset, length);
  }

  /** Sends the last part. */
  void end(QueryStatistics statistics) throws InterruptedException {
    GetTraceResponse rest = GetTraceResponse.newBuilder().setStatistics(statistics).build();
    responses.send(pendingPart.concat(rest.toByteString()));
  }
}
