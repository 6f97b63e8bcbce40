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
import io.heliograph.access.Identity;
import io.heliograph.access.audit.Audit;
import io.heliograph.access.audit.AuditEvent;
import io.heliograph.access.credential.PresentedCredential;
import io.heliograph.base.tenant.ServiceScope;

/**
 * Applies the gate before every HTTP route, and passes on the verified tenant and scope.
 * Thread-safe.
 */
final class HttpGate implements DecoratingHttpServiceFunction {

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
    AccessRequirement requirement = AccessRequirements.ofRoute(headers.method(), pattern);
    // A CORS preflight has no credentials, and ingests nothing.
    if (requirement.equals(AccessRequirement.INGEST) && headers.method() == HttpMethod.OPTIONS) {
      return route.serve(context, request);
    }
    AccessDecision decision =
        gate.decide(
            requirement, PresentedCredential.of(headers, pattern), headers.get(Gate.TENANT_HEADER));
    return switch (decision) {
      case AccessDecision.Open _ -> route.serve(context, request);
      case AccessDecision.Admitted admitted -> {
        if (requirement.equals(AccessRequirement.ADMINISTER_ALL)
            && !HttpRejections.isGrpcCall(headers, pattern)) {
          auditChange(admitted.identity(), context);
        }
        yield route.serve(context, admit(admitted, requirement, context, request));
      }
      case AccessDecision.Rejected rejected -> {
        gate.noteRejection(rejected, headers.method() + " " + pattern, gate.peer(context));
        yield HttpRejections.reject(rejected.status(), pattern, context, request);
      }
    };
  }

  private HttpRequest admit(
      AccessDecision.Admitted admitted,
      AccessRequirement requirement,
      ServiceRequestContext context,
      HttpRequest request) {
    RequestHeadersBuilder headers = request.headers().toBuilder();
    if (!admitted.tenant().isEmpty()) {
      headers.set(Gate.TENANT_HEADER, admitted.tenant());
    }
    headers.set(ServiceScope.HEADER, admitted.services().encode());
    if (!requirement.equals(AccessRequirement.INGEST)) {
      headers.set(Gate.PEER_HEADER, gate.peer(context));
      context.setAdditionalResponseHeader(HttpHeaderNames.CACHE_CONTROL, "no-store");
    }
    HttpRequest changed = request.withHeaders(headers);
    context.updateRequest(changed);
    return changed;
  }

  /** Audits changes on routes outside the API. API routes are audited as gRPC calls. */
  private void auditChange(Identity identity, ServiceRequestContext context) {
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
                        gate.peer(context))));
  }
}
