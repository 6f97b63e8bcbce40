package io.heliograph.gateway.bridge;

import com.google.rpc.ErrorInfo;
import com.google.rpc.RetryInfo;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Optional;

/**
 * Adds Retry-After and the kind of the error to an HTTP response if one of its calls is rejected
 * with RetryInfo, regardless of the API's error format. Immutable.
 */
public final class RetryAfter implements ClientInterceptor {

  private static final String KIND_HEADER = "x-heliograph-error-kind";

  private final ServiceRequestContext request;

  private RetryAfter(ServiceRequestContext request) {
    this.request = request;
  }

  /** A channel for the calls of one request. */
  static Channel intercept(ServiceRequestContext request, Channel channel) {
    return ClientInterceptors.intercept(channel, new RetryAfter(request));
  }

  /** The retry delay of a rejected call, rounded up to seconds; empty if it has none. */
  public static Optional<Long> seconds(Status status, Metadata trailers) {
    if (status.isOk()) {
      return Optional.empty();
    }
    return GrpcErrors.details(status, trailers, RetryInfo.class)
        .map(RetryInfo::getRetryDelay)
        .map(delay -> delay.getSeconds() + (delay.getNanos() > 0 ? 1 : 0))
        .findFirst();
  }

  @Override
  public <ReqT, RespT> ClientCall<ReqT, RespT> interceptCall(
      MethodDescriptor<ReqT, RespT> method, CallOptions options, Channel next) {
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      public void start(Listener<RespT> listener, Metadata headers) {
        super.start(recording(listener), headers);
      }
    };
  }

  private <RespT> ClientCall.Listener<RespT> recording(ClientCall.Listener<RespT> listener) {
    return new SimpleForwardingClientCallListener<>(listener) {
      @Override
      public void onClose(Status status, Metadata trailers) {
        seconds(status, trailers)
            .ifPresent(seconds -> {
              request.setAdditionalResponseHeader(HttpHeaderNames.RETRY_AFTER, seconds);
              GrpcErrors.details(status, trailers, ErrorInfo.class)
                  .forEach(
                      info -> request.setAdditionalResponseHeader(KIND_HEADER, info.getReason()));
            });
        super.onClose(status, trailers);
      }
    };
  }
}
