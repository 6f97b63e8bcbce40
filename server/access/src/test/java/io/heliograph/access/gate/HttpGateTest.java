package io.heliograph.access.gate;

import static io.heliograph.access.Permission.ADMINISTER;
import static io.heliograph.access.Permission.INGEST;
import static io.heliograph.access.Permission.READ;
import static io.heliograph.access.Permission.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.ResponseHeaders;
import io.heliograph.access.audit.AuditEvent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class HttpGateTest {
  private static final String QUERY = "GET /prometheus/api/v1/query";
  private static final String RELOAD = "POST /prometheus/-/reload";

  private final GateFixture fixture = new GateFixture();

  private Exchange send(String line, String... headers) throws Exception {
    return Exchange.through(fixture.gate().http(), line, headers);
  }

  /** The member is a viewer of a team. Only root has permissions outside the tenant firm. */
  @ParameterizedTest
  @CsvSource({
    "GET /readyz, anonymous sender member editor administrator root",
    "POST /auth/logout, anonymous sender member editor administrator root",
    "OPTIONS /v1/traces, anonymous sender member editor administrator root",
    "GET /api/heliograph/v1/services, sender member editor administrator root",
    "POST /v1/traces, sender administrator root",
    "POST /loki/loki/api/v1/push, sender administrator root",
    "GET /zipkin/api/v2/spans, member editor administrator root",
    "OPTIONS /prometheus/api/v1/query, member editor administrator root",
    "GET /prometheus/api/v1/alertmanagers, editor administrator root",
    "GET /loki/loki/api/v1/delete, member editor administrator root",
    "POST /loki/loki/api/v1/delete, administrator root",
    "PUT /loki/loki/api/v1/delete, administrator root",
    "POST /heliograph.v1.AccessService/CreateToken, administrator root",
    "GET /metrics, root",
    "POST /prometheus/-/reload, root",
    "POST /heliograph.internal.ShardService/Call, ''"
  })
  void route_admits_only_these_callers(String line, String expected) throws Exception {
    Map<String, String> callers = new LinkedHashMap<>();
    callers.put("anonymous", "");
    callers.put("sender", fixture.token(INGEST, "firm"));
    callers.put("member", fixture.member("viewers"));
    callers.put("editor", fixture.token(WRITE, "firm"));
    callers.put("administrator", fixture.token(ADMINISTER, "firm"));
    callers.put("root", fixture.token(ADMINISTER));

    List<String> admitted = new ArrayList<>();
    for (Map.Entry<String, String> caller : callers.entrySet()) {
      if (send(line, caller.getValue()).isAdmitted()) {
        admitted.add(caller.getKey());
      }
    }

    assertThat(String.join(" ", admitted)).isEqualTo(expected);
  }

  @Test
  void route_gets_the_verified_tenant_scope_and_address_instead_of_those_of_the_client()
      throws Exception {
    Exchange query =
        send(
            QUERY,
            fixture.member("viewers"),
            GateFixture.FORWARDED,
            "x-heliograph-scope: shop;*",
            "x-heliograph-peer: 192.0.2.66");

    assertThat(query.passedOn("x-scope-orgid")).containsExactly("firm");
    assertThat(query.passedOn("x-heliograph-scope")).containsExactly("shop;cart");
    assertThat(query.passedOn("x-heliograph-peer")).containsExactly("192.0.2.1");
    assertThat(query.context().additionalResponseHeaders().get("cache-control"))
        .isEqualTo("no-store");
  }

  @Test
  void tenant_is_the_chosen_one_or_else_the_only_one_or_else_default() throws Exception {
    String everywhere = fixture.token(READ);

    assertThat(send(QUERY, everywhere, "x-scope-orgid: a").passedOn("x-scope-orgid"))
        .containsExactly("a");
    assertThat(send(QUERY, fixture.token(READ, "b")).passedOn("x-scope-orgid"))
        .containsExactly("b");
    assertThat(send(QUERY, everywhere).passedOn("x-scope-orgid")).containsExactly("default");
  }

  @Test
  void login_needs_a_token_that_can_read_and_accepts_no_session() throws Exception {
    String login = "POST /auth/token";
    String ofTeam = fixture.member("viewers");

    assertThat(send(login, fixture.token(READ, "a")).isAdmitted()).isTrue();
    assertThat(send(login, fixture.token(INGEST)).body()).contains("may not read in any tenant");
    assertThat(send(login, fixture.teamToken(READ)).isAdmitted()).isTrue();
    assertThat(send(login, fixture.teamToken(INGEST)).status()).isEqualTo(403);
    assertThat(send(login, ofTeam).status()).isEqualTo(401);
  }

  @Test
  void rejection_says_what_is_wrong_with_the_credential() throws Exception {
    String reader = fixture.token(READ, "firm");
    String member = fixture.member("viewers");

    assertRejected(send(QUERY), 401, "authorization: missing");
    assertRejected(send(QUERY, reader + "0"), 401, "the token is invalid, expired or revoked");
    assertRejected(send(QUERY, member + "0"), 401, "the session has expired or was revoked");
    assertRejected(send(QUERY, reader, "x-scope-orgid: a/b"), 400, "invalid tenant name");
    assertRejected(
        send(QUERY, reader, "x-scope-orgid: other"),
        403,
        "token:test may not read in the tenant other (expected: a credential with that permission,"
            + " or another x-scope-orgid)");
    assertRejected(
        send(RELOAD, reader),
        403,
        "may not administer in all tenants (expected: a credential with that permission)");
    assertRejected(
        send("GET /prometheus/api/v1/alertmanagers", member),
        403,
        "ada is restricted to those of the team shop");
    fixture.teams.clear();
    assertRejected(send(QUERY, member), 403, "ada no longer belongs to a team");
  }

  private static void assertRejected(Exchange exchange, int status, String message) {
    assertThat(exchange.passedOn()).isEmpty();
    assertThat(exchange.status()).isEqualTo(status);
    assertThat(exchange.body()).startsWith("{\"error\":{\"code\":" + status).contains(message);
  }

  @Test
  void starting_server_asks_for_a_retry_and_audits_no_denial() throws Exception {
    fixture.store.isReady = false;

    Exchange query = send(QUERY, fixture.token(READ));

    assertRejected(query, 503, "has not loaded its tokens yet");
    assertThat(query.response().headers().get("retry-after")).isEqualTo("1");
    assertThat(fixture.events).isEmpty();
  }

  @Test
  void browser_is_not_asked_for_a_password() throws Exception {
    String bearer = "Bearer realm=\"heliograph\"";

    assertThat(send(QUERY, "user-agent: curl/8").response().headers().getAll("www-authenticate"))
        .containsExactly(bearer, "Basic realm=\"heliograph\"");
    assertThat(
            send(QUERY, "user-agent: Mozilla/5.0").response().headers().getAll("www-authenticate"))
        .containsExactly(bearer);
  }

  @Test
  void rejection_is_in_the_protocol_of_the_client() throws Exception {
    String grpc = "content-type: application/grpc";

    assertThat(send("POST /v1/logs", "content-type: application/json").body())
        .startsWith("{\"code\":16,\"message\":\"authorization: missing");
    for (String line : List.of("POST /v1/logs", "POST /loki/otlp/v1/logs")) {
      byte[] body = send(line, "content-type: application/x-protobuf").response().content().array();
      assertThat(com.google.rpc.Status.parseFrom(body).getCode()).isEqualTo(16);
    }
    ResponseHeaders call =
        send("POST /heliograph.v1.AdminService/GetStatus", grpc).response().headers();
    assertThat(call.status()).isEqualTo(HttpStatus.OK);
    assertThat(call.get("grpc-status")).isEqualTo("16");
    assertThat(call.get("grpc-message")).startsWith("authorization: missing");
    assertThat(send(RELOAD, grpc).status()).as("not a gRPC route").isEqualTo(401);
  }

  @Test
  void denied_request_is_audited_with_its_caller() throws Exception {
    send(QUERY, fixture.token(INGEST, "firm"), "x-scope-orgid: firm", GateFixture.FORWARDED);

    assertThat(fixture.events)
        .singleElement()
        .returns(AuditEvent.Kind.REFUSAL, AuditEvent::kind)
        .returns("token:test", AuditEvent::principal)
        .returns(fixture.credentialId(), AuditEvent::credentialId)
        .returns("firm", AuditEvent::tenant)
        .returns(QUERY, AuditEvent::action)
        .returns("192.0.2.1", AuditEvent::peer);
  }

  @Test
  void change_outside_the_api_is_audited_with_its_outcome() throws Exception {
    String root = fixture.token(ADMINISTER);

    send(RELOAD, root).complete(HttpStatus.NO_CONTENT);
    send(RELOAD, root).complete(HttpStatus.BAD_REQUEST);
    send("GET /cluster/snapshots", root).complete(HttpStatus.OK);
    send("POST /prometheus/api/v1/query", root).complete(HttpStatus.OK);

    assertThat(fixture.audited())
        .containsExactly("CHANGE " + RELOAD + " ok", "CHANGE " + RELOAD + " 400 Bad Request");
  }

  @Test
  void content_type_of_grpc_does_not_keep_a_change_out_of_the_audit_log() throws Exception {
    String root = fixture.token(ADMINISTER);
    String grpc = "content-type: application/grpc";

    send(RELOAD, root, grpc).complete(HttpStatus.OK);
    // The gRPC gate audits this one.
    send("POST /heliograph.v1.AdminService/ListTenantUsage", root, grpc).complete(HttpStatus.OK);

    assertThat(fixture.audited()).containsExactly("CHANGE " + RELOAD + " ok");
  }

  @Test
  void route_is_listed_only_if_its_requirement_is_declared() {
    assertThat(AccessRequirements.isListed(HttpMethod.GET, "/metrics")).isTrue();
    assertThat(AccessRequirements.isListed(HttpMethod.POST, "/heliograph.v1.AdminService/Flush"))
        .isTrue();
    assertThat(AccessRequirements.isListed(HttpMethod.POST, "/heliograph.v1.AdminService/New"))
        .isFalse();
  }
}
