package io.heliograph.access.gate;

import static io.heliograph.access.Permission.ADMINISTER;
import static io.heliograph.access.Permission.READ;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.heliograph.access.Identity;
import io.heliograph.access.audit.AuditEvent;
import io.heliograph.api.team.OwnerPermissions;
import io.heliograph.api.v1.GetDocumentRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class GrpcGateTest {
  private static final String SEARCH = "TraceService/SearchTraces";
  private static final String FLUSH = "AdminService/Flush";
  private static final String EXPORT = "opentelemetry.proto.collector.logs.v1.LogsService/Export";
  private static final Message EMPTY = Empty.getDefaultInstance();

  private final GateFixture fixture = new GateFixture();

  private TestCall call(String method, String... headers) {
    return TestCall.start(fixture.gate().grpc(), method, headers);
  }

  @Test
  void call_without_a_credential_reaches_only_health_checks_and_the_identity() {
    assertThat(call("grpc.health.v1.Health/Check").isAdmitted()).isTrue();
    assertThat(call("AccessService/GetIdentity").isAdmitted()).isTrue();

    TestCall search = call(SEARCH).send(EMPTY);

    assertThat(search.error()).startsWith("UNAUTHENTICATED: authorization: missing");
    assertThat(search.received).isEmpty();
    assertThat(fixture.audited()).containsExactly("REFUSAL " + SEARCH + " " + search.error());
  }

  @Test
  void service_gets_the_verified_caller_instead_of_the_headers_of_the_client() throws Exception {
    TestCall search =
        call(
            SEARCH,
            fixture.user("zoë@example.com", READ),
            "x-scope-orgid: other",
            "x-scope-orgid: firm",
            "x-heliograph-principal: bob",
            "x-heliograph-scope: shop;cart");

    assertThat(search.passedOn("x-scope-orgid")).containsExactly("firm");
    assertThat(search.passedOn("x-heliograph-principal")).containsExactly("zo%C3%AB@example.com");
    assertThat(search.passedOn("x-heliograph-scope")).isEmpty();
    assertThat(Identity.OF_CALL.get(search.context).principal()).isEqualTo("zoë@example.com");
    assertThat(OwnerPermissions.OF_CALL.get(search.context).mayWrite()).rejects("", "shop");
  }

  @Test
  void member_of_a_team_cannot_widen_the_scope() throws Exception {
    for (String method : List.of(SEARCH, EXPORT)) {
      TestCall call = call(method, fixture.member("leads"), "x-heliograph-scope: shop;*");

      assertThat(call.passedOn("x-heliograph-scope")).containsExactly("shop;cart");
      assertThat(call.passedOn("x-scope-orgid")).containsExactly("firm");
    }
  }

  @Test
  void administrator_of_a_team_is_denied_calls_for_the_whole_tenant() throws Exception {
    String lead = fixture.member("leads");

    assertThat(call(FLUSH, lead).error()).contains("this request concerns all services");
    assertThat(call("AccessService/CreateToken", lead).error())
        .contains("ada may not administer in any tenant");
  }

  @Test
  void query_is_audited_with_its_request_and_does_not_wait_for_the_audit_log() throws Exception {
    fixture.durable = new CompletableFuture<>();
    Message request = GetDocumentRequest.newBuilder().setVersion(7).build();
    TestCall get =
        call("DocumentService/GetDocument", fixture.user("ada", READ), GateFixture.FORWARDED);

    get.send(request).end(Status.OK);

    assertThat(get.received).containsExactly(request, "half-close");
    assertThat(get.status).contains(Status.OK);
    assertThat(fixture.events)
        .containsExactly(
            new AuditEvent(
                AuditEvent.Kind.QUERY,
                "ada",
                fixture.credentialId(),
                "firm",
                "DocumentService/GetDocument",
                "version: 7",
                "ok",
                "192.0.2.1"));
  }

  @Test
  void change_ends_once_its_audit_event_is_durable() throws Exception {
    fixture.durable = new CompletableFuture<>();
    TestCall flush = call(FLUSH, fixture.token(ADMINISTER)).send(EMPTY);

    flush.end(Status.ABORTED);
    assertThat(flush.status).isEmpty();
    fixture.durable.complete(true);

    assertThat(flush.status).contains(Status.ABORTED);
    assertThat(fixture.audited()).containsExactly("CHANGE " + FLUSH + " ABORTED");
  }

  @Test
  void exports_and_polling_are_not_audited_and_a_list_counts_as_a_query() throws Exception {
    String root = fixture.token(ADMINISTER);

    for (String method : List.of(EXPORT, "AdminService/GetStatus", "AccessService/ListTokens")) {
      call(method, root).send(EMPTY).end(Status.OK);
    }

    assertThat(fixture.audited()).containsExactly("QUERY AccessService/ListTokens ok");
  }

  @Test
  void deletion_is_audited_at_its_start_and_once_more_if_the_client_cancels() throws Exception {
    String method = "AdminService/DeleteSpans";
    TestCall deletion = call(method, fixture.token(ADMINISTER)).send(EMPTY);

    deletion.cancel();
    deletion.end(Status.OK);

    assertThat(deletion.received).endsWith("cancel");
    assertThat(deletion.status).isPresent();
    assertThat(fixture.audited())
        .containsExactly("CHANGE " + method + " begun", "CHANGE " + method + " CANCELLED");
  }

  @Test
  void revocation_ends_a_live_tail_but_a_change_gets_its_response() throws Exception {
    String root = fixture.token(ADMINISTER);
    TestCall tail = call("LogService/TailLogs", root).send(EMPTY);
    TestCall revocation = call("AccessService/RevokeToken", root).send(EMPTY);
    tail.respond(EMPTY);

    fixture.store.remove(fixture.credentialId(), "");

    assertThatThrownBy(() -> tail.respond(EMPTY))
        .hasMessageStartingWith("UNAUTHENTICATED: the credential expired or was revoked");
    assertThat(tail.responses).hasSize(1);
    assertThat(revocation.respond(EMPTY)).isEqualTo(EMPTY);
  }

  @Test
  void only_a_call_within_the_process_may_name_its_client() {
    String named = "x-heliograph-peer: 192.0.2.66";

    TestCall.startInProcess(fixture.gate().grpc(), SEARCH, named);
    call(SEARCH, named);

    assertThat(fixture.events)
        .extracting(AuditEvent::peer)
        .containsExactly("192.0.2.66", "127.0.0.1");
  }
}
