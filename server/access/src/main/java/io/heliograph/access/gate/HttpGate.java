package io.heliograph.access.gate;

import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.RequestHeaders;
import com.linecorp.armeria.common.RequestHeadersBuilder;
import com.linecorp.armeria.server.DecoratingHttpServiceFunction;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.Status;
import io.heliograph.access.Identity;
import io.heliograph.access.audit.Audit;
import io.heliograph.access.audit.AuditEvent;
import io.heliograph.access.credential.Presented;
import java.util.Optional;

/** Asks the gate before any route, and gives the route the tenant that counts. Thread-safe. */
final class HttpGate implements DecoratingHttpServiceFunction {

  private static final Decision OTHER_SITE =
      new Decision.Refused(
          Status.PERMISSION_DENIED.withDescription(
              "origin: another site's page (expected: this server's, or a bearer token)"),
          Optional.empty(),
          "");

  private final Gate gate;
  private final Audit audit;

  HttpGate(Gate gate, Audit audit) {
    this.gate = gate;
    this.audit = audit;
  }

  @Override
  public HttpResponse serve(HttpService route, ServiceRequestContext context, HttpRequest request)
      throws Exception {
    RequestHeaders headers = request.headers();
    String pattern = context.config().route().patternString();
    Need need = Needs.ofRoute(headers.method(), pattern);
    // A browser asks without credentials whether it may send some. Nothing is taken in with that.
    if (need.equals(Need.INGEST) && headers.method() == HttpMethod.OPTIONS) {
      return route.serve(context, request);
    }
    Decision decision =
        gate.decide(
            need,
            Presented.of(
                headers.get(HttpHeaderNames.AUTHORIZATION), headers.get(HttpHeaderNames.COOKIE)),
            headers.get(Gate.TENANT_HEADER));
    if (decision instanceof Decision.Admitted && isForged(headers, need)) {
      decision = OTHER_SITE;
    }
    return switch (decision) {
      case Decision.Open _ -> route.serve(context, request);
      case Decision.Admitted admitted -> {
        if (need.equals(Need.ADMINISTER_ALL) && !HttpRefusals.isGrpc(headers)) {
          noteChange(admitted.identity(), context);
        }
        yield route.serve(context, admit(admitted, need, context, request));
      }
      case Decision.Refused refused -> {
        gate.noteRefusal(refused, headers.method() + " " + pattern, peer(context));
        request.abort();
        yield HttpRefusals.answer(refused.status(), headers, pattern);
      }
    };
  }

  /** Whether a page of another site has had the browser send it, with what the browser knows. */
  private static boolean isForged(RequestHeaders headers, Need need) {
    String authorization = headers.get(HttpHeaderNames.AUTHORIZATION);
    if (authorization != null && (Presented.isBearer(authorization) || need.equals(Need.INGEST))) {
      return false;
    }
    String site = headers.get(HttpHeaderNames.SEC_FETCH_SITE);
    if (site == null) {
      // Browsers name the site only to loopback and by TLS.
      String origin = headers.get(HttpHeaderNames.ORIGIN);
      return origin != null && !origin.endsWith("://" + headers.authority());
    }
    boolean isLink =
        headers.method() == HttpMethod.GET
            && "navigate".equals(headers.get(HttpHeaderNames.SEC_FETCH_MODE));
    return !site.equals("same-origin") && !site.equals("none") && !isLink;
  }

  private static HttpRequest admit(
      Decision.Admitted admitted, Need need, ServiceRequestContext context, HttpRequest request) {
    RequestHeadersBuilder headers = request.headers().toBuilder();
    if (!admitted.tenant().isEmpty()) {
      headers.set(Gate.TENANT_HEADER, admitted.tenant());
    }
    if (!need.equals(Need.INGEST)) {
      headers.set(Gate.PEER_HEADER, peer(context));
      context.setAdditionalResponseHeader(HttpHeaderNames.CACHE_CONTROL, "no-store");
    }
    HttpRequest changed = request.withHeaders(headers);
    context.updateRequest(changed);
    return changed;
  }

  /** Of the routes that are no call of the API; those are noted as calls. */
  private void noteChange(Identity identity, ServiceRequestContext context) {
    if (context.method() == HttpMethod.GET) {
      return;
    }
    var _ =
        context
            .log()
            .whenComplete()
            .thenAccept(log ->
                audit.note(
                    new AuditEvent(
                        AuditEvent.Kind.CHANGE,
                        identity.principal(),
                        identity.credentialId(),
                        "",
                        context.method() + " " + context.path(),
                        "",
                        log.responseStatus().isSuccess()
                            ? AuditEvent.OK
                            : log.responseStatus().toString(),
                        peer(context))));
  }

  private static String peer(ServiceRequestContext context) {
    return context.clientAddress().getHostAddress();
  }
}
