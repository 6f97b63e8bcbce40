package io.heliograph.access.gate;

import com.google.common.net.PercentEscaper;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.heliograph.access.Identity;
import io.heliograph.access.audit.Audit;
import io.heliograph.access.credential.PresentedCredential;
import io.heliograph.api.team.OwnerPermissions;
import io.heliograph.base.tenant.ServiceScope;
import java.util.List;

/**
 * Applies the gate before every gRPC method, and passes on the verified tenant, scope and
 * principal. Thread-safe.
 */
final class GrpcGate implements ServerInterceptor {

  static final Metadata.Key<String> AUTHORIZATION = key("authorization");
  static final Metadata.Key<String> COOKIE = key("cookie");
  private static final Metadata.Key<String> TENANT = key(Gate.TENANT_HEADER);
  private static final Metadata.Key<String> PRINCIPAL = key("x-heliograph-principal");
  private static final Metadata.Key<String> SCOPE = key(ServiceScope.HEADER);
  private static final PercentEscaper ASCII = new PercentEscaper("-_.:@", false);

  private final Gate gate;
  private final Audit audit;

  GrpcGate(Gate gate, Audit audit) {
    this.gate = gate;
    this.audit = audit;
  }

  static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  @Override
  public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
      ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
    String method = call.getMethodDescriptor().getFullMethodName();
    AccessRequirement requirement = AccessRequirements.ofMethod(method);
    List<PresentedCredential> presented =
        PresentedCredential.of(headers.get(AUTHORIZATION), headers.get(COOKIE));
    return switch (gate.decide(requirement, presented, headers.get(TENANT))) {
      case AccessDecision.Open _ -> next.startCall(call, headers);
      case AccessDecision.Rejected rejected -> {
        gate.noteRejection(rejected, AdmittedCall.action(method), gate.peer(call, headers));
        call.close(rejected.status(), new Metadata());
        yield new ServerCall.Listener<>() {};
      }
      case AccessDecision.Admitted admitted -> {
        if (!admitted.tenant().isEmpty()) {
          replace(headers, TENANT, admitted.tenant());
        }
        headers.discardAll(SCOPE);
        if (!admitted.services().isAll()) {
          headers.put(SCOPE, admitted.services().encode());
        }
        if (requirement.equals(AccessRequirement.INGEST)) {
          yield next.startCall(call, headers);
        }
        replace(headers, PRINCIPAL, ASCII.escape(admitted.identity().principal()));
        AdmittedCall<ReqT, RespT> admittedCall =
            new AdmittedCall<>(call, requirement, admitted, gate.peer(call, headers), gate, audit);
        Context authenticated =
            Context.current()
                .withValues(
                    Identity.OF_CALL,
                    admitted.identity(),
                    OwnerPermissions.OF_CALL,
                    admitted.identity().ownerPermissions(admitted.tenant()));
        yield admittedCall.listener(
            Contexts.interceptCall(authenticated, admittedCall, headers, next));
      }
    };
  }

  private static void replace(Metadata headers, Metadata.Key<String> key, String value) {
    headers.discardAll(key);
    headers.put(key, value);
  }
}
