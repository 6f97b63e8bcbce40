package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.linecorp.armeria.common.QueryParams;
import java.io.IOException;
import java.net.CookieManager;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import no.nav.security.mock.oauth2.MockOAuth2Server;
import no.nav.security.mock.oauth2.OAuth2Config;
import no.nav.security.mock.oauth2.http.NettyWrapper;
import no.nav.security.mock.oauth2.token.OAuth2TokenProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests login, from the identity provider's claims to the user's permissions. */
class LoginIT {

  private static final String API = "/api/heliograph/v1/";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir static Path directory;
  private static MockOAuth2Server provider;
  private static HeliographServer server;

  private final CookieManager cookies = new CookieManager();
  private final HttpClient browser =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).cookieHandler(cookies).build();

  @BeforeAll
  static void start() throws IOException {
    provider =
        new MockOAuth2Server(
            new OAuth2Config(
                true, null, null, false, new OAuth2TokenProvider(), Set.of(), new NettyWrapper()));
    provider.start(InetAddress.getLoopbackAddress(), 0);
    Path secret = Files.writeString(directory.resolve("secret"), "s3cret\n");
    server =
        RunningServer.start(
            directory.resolve("data"),
            Map.of(
                "auth.enabled", "true",
                "external-url", "http://127.0.0.1",
                "auth.oidc.issuer", provider.issuerUrl("default").toString(),
                "auth.oidc.client-secret-file", secret.toString(),
                "auth.oidc.groups-claim", "realm_access.roles",
                "auth.oidc.roles", "shop=editor:shop,shop=viewer:bank,ops=administrator"));
    try (HttpClient http = HttpClient.newHttpClient()) {
      HttpRequest ready = request("/readyz/queries").build();
      await()
          .atMost(TIMEOUT)
          .until(() -> http.send(ready, BodyHandlers.discarding()).statusCode() == 200);
    }
  }

  @AfterAll
  static void stop() {
    server.close();
    provider.shutdown();
  }

  @AfterEach
  void closeBrowser() {
    browser.shutdownNow();
  }

  @Test
  void roles_hold_in_their_tenants_and_changes_carry_the_name() throws Exception {
    assertThat(get(API + "identity", "shop").body()).containsPattern("\"hasProvider\": ?true");
    assertThat(get(API + "services", "shop").statusCode()).isEqualTo(401);

    assertThat(logIn("équipe@example.com", "shop")).isEqualTo("/logs");

    assertThat(save("shop").statusCode()).isBetween(200, 201);
    assertThat(get(API + "documents", "shop").body()).contains("équipe@example.com");
    assertThat(get(API + "services", "bank").statusCode()).isEqualTo(200);
    assertThat(save("bank").statusCode()).isEqualTo(403);
    assertThat(get(API + "services", "default").statusCode()).isEqualTo(403);
  }

  @Test
  void cookie_is_invalid_after_the_logout() throws Exception {
    logIn("leaving@example.com", "shop");
    assertThat(cookies.getCookieStore().getCookies()).hasSize(1);
    String session =
        "heliograph_session=" + cookies.getCookieStore().getCookies().getFirst().getValue();
    cookies.getCookieStore().removeAll();
    HttpRequest.Builder read =
        request(API + "services").headers("cookie", session, "x-scope-orgid", "shop");
    assertThat(send(read).statusCode()).isEqualTo(200);

    send(request("/auth/logout").header("cookie", session).POST(BodyPublishers.noBody()));

    assertThat(send(read).statusCode()).isEqualTo(401);
  }

  @Test
  void audit_log_records_successful_and_failed_logins() throws Exception {
    assertThat(logIn("guest@example.com", "guests")).isEqualTo("/?login-error=no-role");
    assertThat(cookies.getCookieStore().getCookies()).isEmpty();
    logIn("token:ops", "ops");

    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(get(API + "logs", "_audit").body())
                .contains("guest@example.com", "none with a role", "person:token:ops")
                .doesNotContain("s3cret", "code=", "eyJ"));
  }

  /** Returns where the browser ends. */
  private String logIn(String email, String role) throws Exception {
    String claims =
        "{\"email\": \"%s\", \"realm_access\": {\"roles\": [\"%s\"]}}".formatted(email, role);
    URI page = URI.create(location(request("/auth/login?next=/logs")));
    URI callback =
        URI.create(
            location(
                HttpRequest.newBuilder(page)
                    .header("content-type", "application/x-www-form-urlencoded")
                    .POST(
                        BodyPublishers.ofString(
                            QueryParams.of("username", "subject", "claims", claims)
                                .toQueryString()))));
    return location(request(callback.getRawPath() + "?" + callback.getRawQuery()));
  }

  private HttpResponse<String> save(String tenant) throws Exception {
    return send(
        request(API + "documents/dashboard/orders")
            .headers(
                "x-scope-orgid", tenant, "if-none-match", "*", "content-type", "application/json")
            .PUT(BodyPublishers.ofString("{\"version\": 1, \"title\": \"Orders\"}")));
  }

  private HttpResponse<String> get(String path, String tenant) throws Exception {
    return send(request(path).header("x-scope-orgid", tenant));
  }

  private String location(HttpRequest.Builder request) throws Exception {
    HttpResponse<String> answer = send(request);
    return answer
        .headers()
        .firstValue("location")
        .orElseThrow(() -> new AssertionError(answer.body()));
  }

  private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return browser.send(request.timeout(TIMEOUT).build(), BodyHandlers.ofString());
  }

  private static HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.queryPort() + path));
  }
}
