package io.heliograph.query.call;

import static java.util.Objects.requireNonNull;

import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import io.grpc.inprocess.InProcessSocketAddress;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantName;
import io.heliograph.base.tenant.TenantScope;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Reads a call's scope, filter, consistency, cache control and principal from its metadata.
 * Immutable.
 */
public final class ReadInterceptor implements ServerInterceptor {

  private static final String DEFAULT_TENANT = "default";
  private static final Metadata.Key<String> TENANT =
      Metadata.Key.of("x-scope-orgid", Metadata.ASCII_STRING_MARSHALLER);
  private static final Metadata.Key<String> SCOPE =
      Metadata.Key.of(ServiceScope.HEADER, Metadata.ASCII_STRING_MARSHALLER);
  private static final Metadata.Key<String> PRINCIPAL =
      Metadata.Key.of(Principal.HEADER, Metadata.ASCII_STRING_MARSHALLER);
  private static final Metadata.Key<String> FILTER =
      Metadata.Key.of(ServiceFilter.HEADER, Metadata.ASCII_STRING_MARSHALLER);
  private static final int PRINCIPAL_LENGTH_MAX = 200;
  private static final Metadata.Key<String> CONSISTENCY =
      Metadata.Key.of("x-heliograph-consistency", Metadata.ASCII_STRING_MARSHALLER);

  private static final Metadata.Key<String> CACHE_CONTROL =
      Metadata.Key.of("cache-control", Metadata.ASCII_STRING_MARSHALLER);
  private static final Pattern BYPASS =
      Pattern.compile("(^|,)\\s*no-(cache|store)\\s*(,|$)", Pattern.CASE_INSENSITIVE);

  private final Function<String, ServiceNames> names;
  private final BiFunction<String, String, TenantScope> teams;
  private final Function<String, MemoryBudget> memories;

  /**
   * @param names returns the names of a tenant's services
   * @param teams returns the scope of a tenant's team
   * @param memories returns a tenant's part of the query memory
   */
  public ReadInterceptor(
      Function<String, ServiceNames> names,
      BiFunction<String, String, TenantScope> teams,
      Function<String, MemoryBudget> memories) {
    this.memories = memories;
    this.teams = teams;
    this.names = names;
  }

  @Override
  public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
      ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
    String tenant = Optional.ofNullable(headers.get(TENANT)).orElse(DEFAULT_TENANT);
    if (!TenantName.isValid(tenant)) {
      return reject(
          call, "x-scope-orgid", "invalid tenant name (expected: " + TenantName.RULE + ")");
    }
    String consistency = Optional.ofNullable(headers.get(CONSISTENCY)).orElse("default");
    if (!consistency.equals("default") && !consistency.equals("strong")) {
      return reject(call, "x-heliograph-consistency", "unknown (expected: strong or default)");
    }
    String principal = Principal.decode(Optional.ofNullable(headers.get(PRINCIPAL)).orElse(""));
    if (principal.length() > PRINCIPAL_LENGTH_MAX
        || principal.chars().anyMatch(Character::isISOControl)) {
      return reject(
          call,
          Principal.HEADER,
          "invalid name (expected: up to 200 characters, without control characters)");
    }
    ServiceScope services;
    try {
      services = ServiceScope.decode(Optional.ofNullable(headers.get(SCOPE)).orElse(""));
    } catch (IllegalArgumentException e) {
      return reject(call, ServiceScope.HEADER, String.valueOf(e.getMessage()));
    }
    TenantScope caller = new TenantScope(tenant, services.knowing(() -> names.apply(tenant)));
    ServiceFilter filter;
    try {
      filter =
          ServiceFilter.parse(Optional.ofNullable(headers.get(FILTER)).orElse(""), caller, teams);
    } catch (IllegalArgumentException e) {
      return reject(call, ServiceFilter.HEADER, String.valueOf(e.getMessage()));
    }
    MemoryBudget memory = memories.apply(tenant);
    ServiceRequestContext request = ServiceRequestContext.currentOrNull();
    if (request != null) {
      ResponseMemory.assign(request, memory);
    }
    CallContext context =
        new CallContext(
            caller,
            filter,
            new CallShards(
                consistency.equals("strong")
                    ? CallShards.Policy.STRONG
                    : CallShards.Policy.PARTIAL),
            !bypassesCache(headers),
            SharedResponses.dataAge(headers),
            call.getMethodDescriptor().getFullMethodName(),
            memory,
            call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)
                instanceof InProcessSocketAddress,
            new CallContext.Received());
    return recording(
        context.request(),
        Contexts.interceptCall(
            Context.current().withValues(CallContext.KEY, context, Principal.KEY, principal),
            new ShardWarningsCall<>(call, context),
            headers,
            next));
  }

  private static boolean bypassesCache(Metadata headers) {
    Iterable<String> values = headers.getAll(CACHE_CONTROL);
    return values != null && BYPASS.matcher(String.join(",", values)).find();
  }

  private static <ReqT> ServerCall.Listener<ReqT> recording(
      CallContext.Received request, ServerCall.Listener<ReqT> listener) {
    return new SimpleForwardingServerCallListener<>(listener) {
      @Override
      public void onMessage(ReqT message) {
        request.set(message);
        super.onMessage(message);
      }
    };
  }

  private static <ReqT, RespT> ServerCall.Listener<ReqT> reject(
      ServerCall<ReqT, RespT> call, String header, String description) {
    StatusRuntimeException error = ApiErrors.invalid(header, description);
    call.close(error.getStatus(), requireNonNull(error.getTrailers(), "trailers with the details"));
    return new ServerCall.Listener<>() {};
  }
}
