package io.heliograph.query.call;

import com.google.protobuf.Message;
import io.grpc.Status;
import io.heliograph.storage.budget.SearchStatistics;
import java.time.Duration;

/**
 * A finished call that held a query slot.
 *
 * @param method the full gRPC name, such as {@code heliograph.v1.TraceService/GetTrace}
 * @param waited time spent waiting for the slot and, in a strong read, for the stores
 * @param outcome the status sent to the client
 * @param exceeded the limit that the call hit; empty if none
 * @param cost the resources used; its time excludes waiting
 */
public record CompletedCall(
    String tenant,
    String method,
    Message request,
    Duration waited,
    Status outcome,
    String exceeded,
    SearchStatistics cost) {

  /** Notified on the thread that ran the call, while the call still has its query slot. */
  @FunctionalInterface
  public interface Listener {

    /**
     * @param endResponse must be run once. The client waits only for the work before it.
     */
    void ended(CompletedCall call, Runnable endResponse);
  }
}
