package io.heliograph.gateway.bridge;

import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.heliograph.api.v1.QueryStatistics;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Calls of the API that are made one after the other to answer one request, by plain code on a
 * virtual thread. They end when the request does. Confined to that thread.
 */
public final class ApiCalls {

  private static final ThreadFactory THREADS = Thread.ofVirtual().name("gateway-", 0).factory();

  private final Channel channel;
  private final Set<String> warnings = new LinkedHashSet<>();

  private ApiCalls(Channel channel) {
    this.channel = channel;
  }

  /** Makes an HTTP answer of several calls. */
  @FunctionalInterface
  public interface Body {
    HttpResponse answer(ApiCalls calls);
  }

  /**
   * Answers an HTTP request.
   *
   * @param failure makes the answer if a call fails
   */
  public static HttpResponse answer(
      Channel channel,
      ServiceRequestContext request,
      Body body,
      Function<StatusRuntimeException, HttpResponse> failure) {
    CompletableFuture<HttpResponse> answer = new CompletableFuture<>();
    start(
        channel,
        request,
        calls -> {
          try {
            answer.complete(body.answer(calls));
          } catch (StatusRuntimeException e) {
            answer.complete(failure.apply(e));
          } catch (RuntimeException | Error e) {
            answer.completeExceptionally(e);
          }
        });
    return HttpResponse.of(answer);
  }

  /**
   * Starts work for a request of any protocol.
   *
   * @param work handles its own failures
   */
  public static void start(
      Channel channel, ServiceRequestContext request, Consumer<ApiCalls> work) {
    Context.CancellableContext context = Context.current().withCancellation();
    var _ = request.whenRequestCancelling().thenAccept(context::cancel);
    ApiCalls calls =
        new ApiCalls(
            ClientInterceptors.intercept(
                RetryAfter.telling(request, channel),
                MetadataUtils.newAttachHeadersInterceptor(CallBridge.forwarded(request))));
    Runnable task =
        () -> {
          try {
            work.accept(calls);
          } finally {
            context.cancel(null);
          }
        };
    THREADS.newThread(request.makeContextAware(context.wrap(task))).start();
  }

  /**
   * Makes a call with one answer.
   *
   * @throws StatusRuntimeException if it fails
   */
  public <ReqT, RespT> RespT unary(MethodDescriptor<ReqT, RespT> method, ReqT request) {
    return ClientCalls.blockingUnaryCall(channel, method, CallOptions.DEFAULT, request);
  }

  /**
   * Makes a call with one answer, and notes what that lacks.
   *
   * @throws StatusRuntimeException if it fails
   */
  public <ReqT, RespT> RespT unary(
      MethodDescriptor<ReqT, RespT> method,
      ReqT request,
      Function<RespT, QueryStatistics> statistics) {
    RespT response = unary(method, request);
    note(statistics.apply(response));
    return response;
  }

  /** Notes whether an answer was made of all that there is. */
  public void note(QueryStatistics statistics) {
    warnings.addAll(statistics.getWarningsList());
  }

  /** Why there may be more than the calls have found; empty if there is nothing else. */
  public Set<String> warnings() {
    return warnings;
  }

  /**
   * To be called when nothing was found.
   *
   * @throws StatusRuntimeException UNAVAILABLE if it may be where nobody could look
   */
  public void requireWhole() {
    if (!warnings.isEmpty()) {
      throw nothingOf(warnings);
    }
  }

  /** The error for an empty result of an incomplete search. */
  public static StatusRuntimeException nothingOf(Collection<String> warnings) {
    return Status.UNAVAILABLE
        .withDescription(
            "found nothing, but not everything was looked at: " + String.join("; ", warnings))
        .asRuntimeException();
  }

  /**
   * Makes a call with a stream of answers. Unless the caller reads it to its end, the call stays
   * open until the request ends.
   *
   * @return throws a StatusRuntimeException where the call fails
   */
  public <ReqT, RespT> Iterator<RespT> stream(MethodDescriptor<ReqT, RespT> method, ReqT request) {
    return ClientCalls.blockingServerStreamingCall(channel, method, CallOptions.DEFAULT, request);
  }
}
