package io.heliograph.query.call;

import com.google.protobuf.Message;
import io.grpc.Context;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import java.time.Duration;

/**
 * The properties of a call that are known before it runs.
 *
 * @param caller the data that the caller may read
 * @param method the full gRPC name, such as {@code heliograph.v1.TraceService/GetTrace}
 * @param mayUseCache false if the metadata requests bypassing the result cache
 * @param maxAge see {@link CallScope#maxAge}
 * @param memory the tenant's part of the query memory
 * @param isInProcess whether the client is a part of this server, such as the gateway
 * @param request the request message, once received
 */
record CallContext(
    TenantScope caller,
    ServiceFilter filter,
    CallShards shards,
    boolean mayUseCache,
    Duration maxAge,
    String method,
    MemoryBudget memory,
    boolean isInProcess,
    Received request) {

  static final Context.Key<CallContext> KEY = Context.key("heliograph-call");

  /** Holds the request. Written before the call runs. */
  static final class Received {

    private volatile Message message = com.google.protobuf.Empty.getDefaultInstance();

    void set(Object received) {
      if (received instanceof Message request) {
        message = request;
      }
    }

    Message message() {
      return message;
    }
  }

  String tenant() {
    return caller.tenant();
  }

  /** The data that the call reads. It may read a team, so do not call it on an event loop. */
  TenantScope scope() {
    return filter.masks(method) ? new TenantScope(tenant(), filter.services()) : caller;
  }

  /** Whether the metadata requests a strong read, which waits for all acknowledged data. */
  boolean strong() {
    return shards.policy().isStrong();
  }

  /** Returns the context of the call that the current thread serves. */
  static CallContext current() {
    CallContext context = KEY.get();
    if (context == null) {
      throw new IllegalStateException("no call is being served on this thread");
    }
    return context;
  }
}
