package io.heliograph.query.call;

import com.linecorp.armeria.common.util.SafeCloseable;
import com.linecorp.armeria.common.util.TimeoutMode;
import com.linecorp.armeria.server.ServiceRequestContext;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Sets the timeouts of requests so that a slow client gets its whole response, and a client that
 * has stopped reading is disconnected, which frees its memory.
 */
@GatewayApi
public final class ClientTimeouts {

  /** The time in which the client of a subscription must take a message. */
  public static final Duration SUBSCRIPTION_STALL = Duration.ofMinutes(1);

  private ClientTimeouts() {}

  /** Restarts a request's timeout, after its client has taken a part of the response. */
  public static void restart(@Nullable ServiceRequestContext request) {
    // A gRPC client's own deadline stays.
    if (request != null
        && request.requestTimeoutMillis() > 0
        && request.config().requestTimeoutMillis() > 0
        && !request.request().headers().contains("grpc-timeout")) {
      request.setRequestTimeoutMillis(
          TimeoutMode.SET_FROM_NOW, request.config().requestTimeoutMillis());
    }
  }

  /** Gives a subscription, which has no timeout otherwise, one until the result is closed. */
  public static SafeCloseable limit(@Nullable ServiceRequestContext request, Duration stall) {
    if (request == null) {
      return () -> {};
    }
    request.setRequestTimeout(TimeoutMode.SET_FROM_NOW, stall);
    return request::clearRequestTimeout;
  }
}
