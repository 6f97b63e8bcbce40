package io.heliograph.query.call;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.function.BiConsumer;

/**
 * Tells every call what size limits have dropped on this server, also a call whose result is cached
 * or precomputed. Runs after the {@link ReadInterceptor}. Immutable.
 *
 * @param horizons adds the horizons of a tenant to a call
 */
public record HorizonInterceptor(BiConsumer<String, CallShards> horizons)
    implements ServerInterceptor {

  @Override
  public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
      ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
    CallContext context = CallContext.current();
    horizons.accept(context.tenant(), context.shards());
    return next.startCall(call, headers);
  }
}
