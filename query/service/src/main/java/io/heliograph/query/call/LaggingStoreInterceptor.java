package io.heliograph.query.call;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.heliograph.base.warning.Warning;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Flags responses as incomplete until a store has caught up with the end that the ingest log had at
 * startup. Used for stores that do not flag their own results. Thread-safe.
 *
 * @param watermark reports whether the store is lagging
 * @param store the store's name
 */
record LaggingStoreInterceptor(ReadWatermark watermark, String store) implements ServerInterceptor {

  @Override
  public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
      ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
    Optional<String> warning = warning();
    return next.startCall(warning.isEmpty() ? call : marked(call, warning.get()), headers);
  }

  /** Called before the store is read. A strong read waits for the store and needs no warning. */
  private Optional<String> warning() {
    Map<String, String> behind = watermark.behind();
    return CallContext.current().strong()
        ? Optional.empty()
        : Optional.ofNullable(behind.get(store));
  }

  private static <ReqT, RespT> ServerCall<ReqT, RespT> marked(
      ServerCall<ReqT, RespT> call, String warning) {
    return new SimpleForwardingServerCall<>(call) {
      @Override
      public void sendMessage(RespT message) {
        super.sendMessage(
            new ResponseMarker(List.of(Warning.other(warning)), List.of(), List.of(), true)
                .mark(getMethodDescriptor(), message));
      }
    };
  }
}
