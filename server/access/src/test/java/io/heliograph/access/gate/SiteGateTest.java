package io.heliograph.access.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import com.google.protobuf.Empty;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The server's own pages are at localhost:4319, and those of shop.test may send telemetry. */
@Timeout(60)
class SiteGateTest {
  private static final String QUERY = "POST /prometheus/api/v1/query";
  private static final String EXPORT = "opentelemetry.proto.collector.logs.v1.LogsService/Export";
  private static final String OTHER = "origin: http://other.test";
  private static final String SENDER = "origin: http://shop.test";
  private static final String BEARER = "authorization: Bearer any";
  private static final String COOKIE = "cookie: heliograph_session=any";

  private final GateFixture fixture = new GateFixture();
  private final SiteGate gate = siteGate(Optional.of(fixture.gate()));
  private final SiteGate withoutAuthentication = siteGate(Optional.empty());

  private static SiteGate siteGate(Optional<Gate> gate) {
    return new SiteGate(
        AllowedHosts.localAnd(List.of()),
        new AllowedOrigins(Optional.empty(), List.of("http://shop.test")),
        gate);
  }

  @Test
  void own_page_keeps_its_session() throws Exception {
    Exchange query = Exchange.through(gate, QUERY, "origin: http://localhost:4319", COOKIE);

    assertThat(query.isAdmitted()).isTrue();
    assertThat(query.passedOn("cookie")).hasSize(1);
  }

  @Test
  void page_of_another_site_is_rejected_with_the_setting_that_would_admit_it() throws Exception {
    assertThat(Exchange.through(gate, QUERY, SENDER, COOKIE).body())
        .contains("origin: http://shop.test (expected: a page of this server;");
    assertThat(Exchange.through(gate, "POST /v1/logs", OTHER).body())
        .contains("origin: http://other.test (expected: an origin in the setting otlp.allowed-");
    assertThat(Exchange.through(gate, QUERY, "sec-fetch-site: cross-site").body())
        .contains("origin: another site");

    assertThat(fixture.audited())
        .hasSize(3)
        .first(STRING)
        .startsWith("REFUSAL " + QUERY + " PERMISSION_DENIED: origin: http://shop.test");
  }

  @Test
  void other_site_may_check_health_send_telemetry_or_use_a_token_but_never_the_session()
      throws Exception {
    assertThat(Exchange.through(gate, "GET /readyz", OTHER).isAdmitted()).isTrue();
    for (Exchange exchange :
        List.of(
            Exchange.through(gate, "POST /v1/logs", SENDER, COOKIE),
            Exchange.through(gate, QUERY, OTHER, BEARER, COOKIE))) {
      assertThat(exchange.isAdmitted()).isTrue();
      assertThat(exchange.passedOn("cookie")).isEmpty();
    }
  }

  @Test
  void credential_that_the_page_may_not_have_chosen_or_that_nobody_verifies_does_not_count()
      throws Exception {
    assertThat(
            List.of(
                Exchange.through(gate, QUERY, OTHER, "authorization: Basic YTpi"),
                Exchange.through(gate, QUERY, OTHER, BEARER, "sec-websocket-version: 13"),
                Exchange.through(withoutAuthentication, QUERY, OTHER, BEARER)))
        .extracting(Exchange::status)
        .containsOnly(403);
  }

  @ParameterizedTest
  @CsvSource({
    "GET /prometheus/api/v1/query, '', '', false",
    "GET /graph, '', '', false",
    "POST /prometheus/-/reload, '', '', false",
    "GET /readyz, '', '', true",
    "GET /prometheus/-/healthy, '', '', true",
    "POST /v1/logs, '', '', true",
    "POST /v1/logs, origin: http://shop.test, '', true",
    "POST /v1/logs, origin: https://rebound.test, '', true",
    "POST /v1/logs, origin: http://rebound.test, '', false",
    "POST /heliograph.v1.AdminService/Flush, '', content-type: application/grpc, true",
    "POST /heliograph.v1.AdminService/Flush, '', content-type: application/json, false",
    "GET /heliograph.v1.AdminService/Flush, '', content-type: application/grpc, false",
    "POST /heliograph.v1.AdminService/Flush, origin: http://rebound.test,"
        + " content-type: application/grpc, false"
  })
  void unknown_host_name_is_only_for_probes_exporters_and_grpc_clients(
      String line, String origin, String type, boolean isAdmitted) throws Exception {
    assertThat(Exchange.through(gate, line, "host: rebound.test", origin, type).isAdmitted())
        .isEqualTo(isAdmitted);
  }

  @Test
  void unknown_host_name_is_rejected_with_the_setting_that_would_admit_it() throws Exception {
    Exchange query = Exchange.through(withoutAuthentication, QUERY, "host: rebound.test:4319");

    assertThat(query.status()).isEqualTo(403);
    assertThat(query.body()).contains("host: rebound.test:4319 (expected:", "query.allowed-hosts");
  }

  @Test
  void grpc_call_of_a_page_needs_an_allowed_origin_or_a_token_and_loses_the_session() {
    assertThat(TestCall.start(gate, EXPORT, COOKIE).passedOn("cookie")).hasSize(1);
    assertThat(TestCall.start(gate, EXPORT, SENDER, COOKIE).passedOn("cookie")).isEmpty();
    assertThat(TestCall.start(gate, EXPORT, OTHER, BEARER, COOKIE).passedOn("cookie")).isEmpty();
    for (String origin : List.of("", SENDER)) {
      assertThat(TestCall.start(gate, EXPORT, origin).send(Empty.getDefaultInstance()).received)
          .hasSize(2);
    }

    TestCall other = TestCall.start(gate, EXPORT, OTHER, COOKIE).send(Empty.getDefaultInstance());

    assertThat(other.received).isEmpty();
    assertThat(other.error()).startsWith("PERMISSION_DENIED: origin: http://other.test");
    assertThat(fixture.audited()).containsExactly("REFUSAL LogsService/Export " + other.error());
  }
}
