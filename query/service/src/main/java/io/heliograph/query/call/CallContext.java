package io.heliograph.query.call;

import com.google.protobuf.Message;
import io.grpc.Context;

/**
 * The facts about a call that are known before it runs.
 *
 * @param method as gRPC names it, such as {@code heliograph.v1.TraceService/GetTrace}
 * @param strong whether its metadata asks to wait for everything acknowledged
 * @param mayUseCache false if its metadata asks to bypass the result cache
 * @param request the message, once it has come
 */
record CallContext(
    String tenant, boolean strong, boolean mayUseCache, String method, Received request) {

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

  /** Of the call that the current thread serves. */
  static CallContext current() {
    CallContext context = KEY.get();
    if (context == null) {
      throw new IllegalStateException("no call is being served on this thread");
    }
    return context;
  }
}
