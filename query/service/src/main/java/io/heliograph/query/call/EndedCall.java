package io.heliograph.query.call;

import com.google.protobuf.Message;
import io.grpc.Status;
import io.heliograph.storage.budget.SearchStatistics;
import java.time.Duration;

/**
 * A call that had a turn and is over.
 *
 * @param method as gRPC names it, such as {@code heliograph.v1.TraceService/GetTrace}
 * @param waited for its turn, and for the stores if it was to be strong
 * @param outcome as the client is told
 * @param exceeded which bound it came upon; empty if none
 * @param cost what it used; its time is without waiting
 */
public record EndedCall(
    String tenant,
    String method,
    Message request,
    Duration waited,
    Status outcome,
    String exceeded,
    SearchStatistics cost) {

  /** Is told of calls in the thread that ran them, before their clients know that they are over. */
  @FunctionalInterface
  public interface Listener {
    void ended(EndedCall call);
  }
}
