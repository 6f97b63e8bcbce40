package io.heliograph.access.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.util.JSONObjectUtils;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.heliograph.testkit.VirtualClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The provider is a server on loopback that has only metadata and a failing token endpoint. */
@Timeout(60)
class DiscoveryTest {
  private final VirtualClock clock = new VirtualClock(Instant.EPOCH);
  private final Attempt attempt = Attempt.begin(clock.instant(), "/");
  private final Map<String, Object> metadata = new ConcurrentHashMap<>();
  private final AtomicInteger fetches = new AtomicInteger();
  private final HttpServer server;
  private final Provider provider;
  private volatile int metadataStatus = 200;
  private volatile String tokenError = "";

  DiscoveryTest() throws IOException, GeneralSecurityException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext(
        "/.well-known/openid-configuration",
        exchange -> {
          fetches.incrementAndGet();
          respond(exchange, metadataStatus, metadata);
        });
    server.createContext("/token", exchange -> respond(exchange, 400, Map.of("error", tokenError)));
    server.start();
    URI issuer = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
    metadata.put("issuer", issuer.toString());
    metadata.put("authorization_endpoint", issuer + "login");
    metadata.put("token_endpoint", issuer + "token");
    metadata.put("jwks_uri", issuer + "keys");
    LoginConfig config =
        new LoginConfig(
            issuer,
            new LoginConfig.Client("heliograph", "", List.of()),
            URI.create("http://127.0.0.1"),
            "email",
            "groups",
            GroupRoles.parse(List.of("*=viewer")),
            Duration.ofSeconds(30));
    provider = new Provider(config, SSLContext.getDefault(), Map::of, clock);
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private static void respond(HttpExchange exchange, int status, Map<String, ?> json)
      throws IOException {
    try (exchange) {
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(JSONObjectUtils.toJSONString(json).getBytes(UTF_8));
    }
  }

  private String loginPath() throws LoginException, InterruptedException {
    return provider.loginPage(attempt).getPath();
  }

  @Test
  void moved_endpoint_is_found_after_ten_minutes() throws Exception {
    assertThat(loginPath()).isEqualTo("/login");
    metadata.put("authorization_endpoint", metadata.get("issuer") + "moved");

    clock.advance(Duration.ofMinutes(10));
    assertThat(loginPath()).isEqualTo("/login");
    clock.advance(Duration.ofSeconds(1));

    assertThat(loginPath()).isEqualTo("/moved");
  }

  @ParameterizedTest
  @CsvSource({"invalid_client, 2", "invalid_grant, 1"})
  void endpoints_are_fetched_again_after_an_error_of_the_provider_but_not_of_the_user(
      String error, int expectedFetches) throws Exception {
    tokenError = error;

    assertThatThrownBy(() -> provider.identify("code", null, attempt))
        .hasMessage("token endpoint: " + error + " with status 400");

    assertThat(loginPath()).isEqualTo("/login");
    assertThat(fetches).hasValue(expectedFetches);
  }

  @ParameterizedTest
  @CsvSource({
    "issuer, http://localhost, discovery: the provider reports a different issuer",
    "token_endpoint, javascript:void(0), discovery: token_endpoint (expected: an https URL)",
    "userinfo_endpoint, javascript:void(0), discovery: userinfo_endpoint",
    "jwks_uri, not a URL, discovery: no OpenID provider metadata"
  })
  void invalid_metadata_fails_the_login(String field, String value, String message) {
    metadata.put(field, value);

    assertThatThrownBy(this::loginPath).hasMessageStartingWith(message);
  }

  @Test
  void error_response_is_not_read_as_metadata() {
    metadataStatus = 503;

    assertThatThrownBy(this::loginPath).hasMessageContaining("HTTP status 503");
  }

  @Test
  void response_above_1_mib_is_rejected() {
    metadata.put("padding", " ".repeat(1 << 20));

    assertThatThrownBy(this::loginPath).hasMessageEndingWith("larger than 1 MiB");
  }
}
