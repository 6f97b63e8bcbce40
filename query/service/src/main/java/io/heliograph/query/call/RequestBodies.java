package io.heliograph.query.call;

import com.linecorp.armeria.common.AggregatedHttpRequest;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.server.HttpResponseException;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.StatusRuntimeException;
import io.heliograph.base.process.ProcessBudget;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** Reserves memory for HTTP requests to the gateway, before they call the API. Thread-safe. */
@GatewayApi
public final class RequestBodies {

  /** The body, and the text that is parsed from it. */
  private static final int MEMORY_PER_BYTE = 3;

  private static final TenantMemories MEMORIES =
      new TenantMemories(
          ProcessBudget.MEMORY.sharedPart(ProcessBudget.OF_THIS_PROCESS.heapBytes() / 4));

  private RequestBodies() {}

  /** An empty reservation of the request's tenant, which ends with the request. */
  public static ResponseMemory memory(ServiceRequestContext context) {
    String tenant = context.request().headers().get("x-scope-orgid", "default");
    return new ResponseMemory(MEMORIES.of(tenant), context);
  }

  /**
   * Reads a whole body, and reserves its memory as it arrives.
   *
   * @param failure builds the response if memory is short
   */
  public static CompletableFuture<AggregatedHttpRequest> aggregate(
      ServiceRequestContext context,
      HttpRequest request,
      Function<StatusRuntimeException, HttpResponse> failure) {
    ResponseMemory memory = memory(context);
    AtomicLong sizeBytes = new AtomicLong();
    return request
        .peekData(data -> {
          try {
            memory.reserve(MEMORY_PER_BYTE * sizeBytes.addAndGet(data.length()));
          } catch (StatusRuntimeException e) {
            throw HttpResponseException.of(failure.apply(e));
          }
        })
        .aggregate();
  }
}
