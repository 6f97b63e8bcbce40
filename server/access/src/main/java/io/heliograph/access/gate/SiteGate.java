package io.heliograph.access.gate;

import com.google.common.base.Ascii;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.RequestHeaders;
import com.linecorp.armeria.server.DecoratingHttpServiceFunction;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.heliograph.access.credential.PresentedCredential;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Rejects requests that a page of another site makes a browser send, directly or after DNS
 * rebinding. It runs before the {@link Gate}, even if authentication is off. Thread-safe.
 */
public final class SiteGate implements DecoratingHttpServiceFunction, ServerInterceptor {

  private static final Metadata.Key<String> ORIGIN = GrpcGate.key("origin");
  private static final int SHOWN_LENGTH_MAX = 200;

  private final AllowedHosts hosts;
  private final AllowedOrigins origins;
  private final Optional<Gate> gate;

  /**
   * @param gate empty without authentication
   */
  public SiteGate(AllowedHosts hosts, AllowedOrigins origins, Optional<Gate> gate) {
    this.hosts = hosts;
    this.origins = origins;
    this.gate = gate;
  }

  @Override
  public HttpResponse serve(HttpService route, ServiceRequestContext context, HttpRequest request)
      throws Exception {
    RequestHeaders headers = request.headers();
    String pattern = context.config().route().patternString();
    AccessRequirement requirement = AccessRequirements.ofRoute(headers.method(), pattern);
    String origin = headers.get(HttpHeaderNames.ORIGIN);
    if (needsKnownHost(headers, requirement, pattern)) {
      var isKnown = hosts.accepts(String.valueOf(headers.authority()));
      if (!isKnown.isDone()) {
        // The event loop must not wait for DNS.
        return HttpResponse.of(
            isKnown.thenApplyAsync(_ -> serveAgain(route, context, request), context.eventLoop()));
      }
      if (!isKnown.resultNow()) {
        return reject(unknownHost(headers), pattern, context, request);
      }
    }
    if (requirement.equals(AccessRequirement.NOTHING) || !origins.isCrossOrigin(headers)) {
      return route.serve(context, request);
    }
    // A page cannot give a WebSocket a header: a token there was added by a proxy.
    boolean hasOwnToken =
        hasBearerToken(headers.get(HttpHeaderNames.AUTHORIZATION))
            && !headers.contains(HttpHeaderNames.SEC_WEBSOCKET_VERSION);
    if (!hasOwnToken
        && !(requirement.equals(AccessRequirement.INGEST) && origins.isSender(origin))) {
      return reject(otherOrigin(origin, requirement), pattern, context, request);
    }
    // The session belongs to the server's own pages.
    HttpRequest anonymous = request.withHeaders(headers.toBuilder().removeAndThen("cookie"));
    context.updateRequest(anonymous);
    return route.serve(context, anonymous);
  }

  private HttpResponse serveAgain(
      HttpService route, ServiceRequestContext context, HttpRequest request) {
    try {
      return serve(route, context, request);
    } catch (Exception e) {
      return HttpResponse.ofFailure(e);
    }
  }

  /**
   * Probes, exporters and gRPC clients may use any host name. A browser cannot pass for the last
   * two: it adds an Origin to each POST, and a rebound name has no valid certificate.
   */
  private boolean needsKnownHost(
      RequestHeaders headers, AccessRequirement requirement, String pattern) {
    String origin = headers.get(HttpHeaderNames.ORIGIN);
    if (requirement.equals(AccessRequirement.INGEST)) {
      return origin != null && !origin.startsWith("https:") && !origins.isSender(origin);
    }
    return !AccessRequirements.isProbe(pattern)
        && (origin != null || !HttpRejections.isGrpcCall(headers, pattern));
  }

  /** Browsers reach the OTLP/gRPC port only through a gRPC-Web proxy, which keeps the Origin. */
  @Override
  public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
      ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
    String origin = headers.get(ORIGIN);
    if (origin == null) {
      return next.startCall(call, headers);
    }
    if (origins.isSender(origin) || hasBearerToken(headers.get(GrpcGate.AUTHORIZATION))) {
      headers.discardAll(GrpcGate.COOKIE);
      return next.startCall(call, headers);
    }
    Status status = otherOrigin(origin, AccessRequirement.INGEST);
    String action = AdmittedCall.action(call.getMethodDescriptor().getFullMethodName());
    gate.ifPresent(
        present -> present.noteRejection(rejected(status), action, present.peer(call, headers)));
    call.close(status, new Metadata());
    return new ServerCall.Listener<>() {};
  }

  /** Browsers never add a bearer token themselves. It counts only if the gate verifies it. */
  private boolean hasBearerToken(@Nullable String authorization) {
    return gate.isPresent() && authorization != null && PresentedCredential.isBearer(authorization);
  }

  private HttpResponse reject(
      Status status, String pattern, ServiceRequestContext context, HttpRequest request) {
    String action = request.method() + " " + pattern;
    gate.ifPresent(
        present -> present.noteRejection(rejected(status), action, present.peer(context)));
    return HttpRejections.reject(status, pattern, context, request);
  }

  private static AccessDecision.Rejected rejected(Status status) {
    return new AccessDecision.Rejected(status, Optional.empty(), "");
  }

  private static Status unknownHost(RequestHeaders headers) {
    return Status.PERMISSION_DENIED.withDescription(
        "host: "
            + shown(String.valueOf(headers.authority()))
            + " (expected: localhost, an IP address, this machine's name, the host of"
            + " external-url, or a name in the setting query.allowed-hosts)");
  }

  private static Status otherOrigin(@Nullable String origin, AccessRequirement requirement) {
    return Status.PERMISSION_DENIED.withDescription(
        "origin: %s (expected: %s)"
            .formatted(
                origin == null ? "another site" : shown(origin),
                requirement.equals(AccessRequirement.INGEST)
                    ? "an origin in the setting otlp.allowed-origins"
                    : "a page of this server; behind a proxy, set external-url"));
  }

  private static String shown(String header) {
    return Ascii.truncate(header, SHOWN_LENGTH_MAX, "...");
  }
}
