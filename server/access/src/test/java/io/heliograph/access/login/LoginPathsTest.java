package io.heliograph.access.login;

import static io.heliograph.access.login.MockProvider.DISCOVERY;
import static io.heliograph.access.login.MockProvider.KEYS;
import static io.heliograph.access.login.MockProvider.TOKEN;
import static io.heliograph.access.login.MockProvider.USER_INFO;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import com.linecorp.armeria.common.Cookie;
import com.linecorp.armeria.common.QueryParams;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.gen.OctetSequenceKeyGenerator;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import io.heliograph.access.Grant;
import io.heliograph.access.Permission;
import io.heliograph.access.login.LoginServer.Rejection;
import io.heliograph.access.login.LoginServer.Session;
import io.heliograph.testkit.UnusedPort;
import io.heliograph.testkit.VirtualClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import no.nav.security.mock.oauth2.http.OAuth2HttpRequest;
import no.nav.security.mock.oauth2.http.Ssl;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Logins with mock-oauth2-server. */
class LoginPathsTest {

  private static final String CLIENT = "heliograph";
  private static final String SECRET = "s3cret";
  private static final String NAME = "staff@example.com";
  private static final String STAFF = "{'email': 'staff@example.com', 'groups': ['staff', 'x']}";
  private static final String FAILED = "/?login-error=";

  private static MockProvider provider;

  private final VirtualClock clock = new VirtualClock(Instant.now());
  private final List<LoginServer> servers = new ArrayList<>();
  private SSLContext tls;
  private Browser browser;
  private LoginServer server;

  // The settings of the next server.
  private URI issuer;
  private String secret = SECRET;
  private String externalUrl = "http://127.0.0.1";
  private List<String> roles = List.of("staff=editor:shop", "ops=administrator");
  private Duration timeout = Duration.ofSeconds(60);

  @BeforeAll
  static void startProvider() {
    provider = new MockProvider(null);
  }

  @AfterAll
  static void stopProvider() {
    provider.close();
  }

  @BeforeEach
  void open() throws GeneralSecurityException {
    provider.reset();
    issuer = provider.issuer();
    tls = SSLContext.getDefault();
    browser = new Browser(tls);
    server = start();
  }

  @AfterEach
  void close() {
    browser.close();
    servers.forEach(LoginServer::close);
  }

  @Test
  void login_begins_a_session_with_the_roles_of_the_groups_and_redirects() {
    assertThat(provider.requests(DISCOVERY)).isEmpty();
    String page = browser.visit(server.uri("/auth/login?next=%2Flogs%3Fq%3Da%2520b"));

    HttpResponse<String> answer = browser.get(server.uri(browser.signIn(page, STAFF)));

    assertThat(answer.headers().firstValue("location")).contains("/logs?q=a%20b");
    assertThat(answer.headers().firstValue("cache-control")).contains("no-store");
    assertThat(browser.cookies).containsOnlyKeys("session");
    assertThat(server.sessions)
        .containsExactly(
            new Session(NAME, List.of(new Grant(Set.of(Permission.WRITE), Set.of("shop")))));
    assertThat(server.rejections).isEmpty();
    assertThat(provider.requests(DISCOVERY)).hasSize(1);
    assertThat(provider.requests(USER_INFO)).isEmpty();
  }

  /** The provider compares challenge and verifier, but only if it gets them. */
  @Test
  void code_is_redeemed_with_a_verifier_that_no_url_has_shown() {
    String page = browser.visit(server.uri("/auth/login"));
    String callback = browser.signIn(page, STAFF);
    browser.visit(server.uri(callback));

    QueryParams authorizationQuery = QueryParams.fromQueryString(URI.create(page).getRawQuery());
    assertThat(authorizationQuery.get("code_challenge_method")).isEqualTo("S256");
    assertThat(authorizationQuery.get("scope")).isEqualTo("openid email");
    assertThat(authorizationQuery.get("redirect_uri")).isEqualTo("http://127.0.0.1/auth/callback");
    String verifier = tokenForm().get("code_verifier");
    assertThat(verifier).hasSize(43);
    assertThat(page + callback).doesNotContain(verifier, SECRET);
    assertThat(server.sessions).hasSize(1);
  }

  @Test
  void client_uses_the_authentication_method_of_the_provider() {
    assertThat(logIn(STAFF)).isEqualTo("/");
    assertThat(tokenRequest().getHeaders().get("Authorization"))
        .isEqualTo(
            "Basic "
                + Base64.getEncoder().encodeToString((CLIENT + ":" + SECRET).getBytes(US_ASCII)));

    provider.edit(
        DISCOVERY,
        json -> json.put("token_endpoint_auth_methods_supported", List.of("client_secret_post")));
    server = start();
    assertThat(logIn(STAFF)).isEqualTo("/");
    assertThat(tokenForm().get("client_secret")).isEqualTo(SECRET);

    secret = "";
    server = start();
    assertThat(logIn(STAFF)).isEqualTo("/");
    assertThat(tokenForm().names()).contains("client_id").doesNotContain("client_secret");
    assertThat(tokenRequest().getHeaders().get("Authorization")).isNull();
  }

  @Test
  void another_server_takes_the_callback() {
    LoginServer other = start();

    assertThat(browser.visit(other.uri(callback(STAFF)))).isEqualTo("/");
    assertThat(other.sessions).hasSize(1);
  }

  @Test
  void two_tabs_log_in_at_once() {
    String first = browser.visit(server.uri("/auth/login?next=/first"));
    String second = browser.visit(server.uri("/auth/login?next=/second"));

    assertThat(browser.visit(server.uri(browser.signIn(first, STAFF)))).isEqualTo("/first");
    assertThat(browser.visit(server.uri(browser.signIn(second, STAFF)))).isEqualTo("/second");
  }

  @Test
  void abandoned_logins_do_not_fill_the_headers() {
    for (int i = 0; i < 20; i++) {
      browser.visit(server.uri("/auth/login?next=/" + "x".repeat(1_000)));
    }

    assertThat(browser.cookies).hasSize(2);
    assertThat(logIn(STAFF)).isEqualTo("/");
  }

  @ParameterizedTest
  @CsvSource({"http, heliograph_login_, false", "https, __Host-heliograph_login_, true"})
  void cookie_is_short_lived_and_hidden_from_scripts(String scheme, String name, boolean isSecure) {
    externalUrl = scheme + "://127.0.0.1";
    browser.visit(start().uri("/auth/login"));

    Cookie cookie = browser.cookies.values().iterator().next();
    assertThat(cookie.name()).startsWith(name);
    assertThat(cookie.isSecure()).isEqualTo(isSecure);
    assertThat(cookie.isHttpOnly()).isTrue();
    assertThat(cookie.sameSite()).isEqualTo("Lax");
    assertThat(cookie.path()).isEqualTo("/");
    assertThat(cookie.domain()).isNull();
    assertThat(cookie.maxAge()).isEqualTo(600);
  }

  @Test
  void browser_at_another_host_name_is_sent_to_the_external_url_once() {
    externalUrl = "http://localhost";
    server = start();

    String moved = browser.visit(server.uri("/auth/login?next=/logs"));
    assertThat(moved).startsWith("http://localhost/auth/login?");
    assertThat(browser.cookies).isEmpty();

    String page = browser.visit(server.uri(moved.substring(externalUrl.length())));
    assertThat(browser.visit(server.uri(browser.signIn(page, STAFF)))).isEqualTo("/logs");
  }

  @Test
  void next_that_leads_elsewhere_is_the_home_page() {
    String page = browser.visit(server.uri("/auth/login?next=//example.com/"));

    assertThat(browser.visit(server.uri(browser.signIn(page, STAFF)))).isEqualTo("/");
  }

  @Test
  void callback_in_another_browser_is_rejected() {
    String callback = callback(STAFF);
    browser.cookies.clear();
    browser.visit(server.uri("/auth/login"));

    assertRejected(browser.visit(server.uri(callback)), "expired", "state");
    assertThat(provider.requests(TOKEN)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "state=[^&]*, '', expired, state",
    "state=, state=x, expired, state",
    "code=, code=x, expired, invalid_grant",
    "code=[^&]*, '', provider, no authorization code",
    "code=[^&]*, error=access_denied, denied, access_denied",
    "code=[^&]*, error=invalid_scope, provider, invalid_scope",
    "code=[^&]*, error=%0Aany+text, provider, an error",
    "code=, iss=https://example.com&code=, provider, iss",
  })
  void changed_callback_is_rejected(String part, String replacement, String error, String reason) {
    String callback = callback(STAFF).replaceFirst(part, replacement);

    assertRejected(browser.visit(server.uri(callback)), error, reason);
  }

  @Test
  void code_of_another_login_is_rejected() {
    String code = callback(STAFF).replaceFirst(".*(code=[^&]*).*", "$1");
    String callback = callback(STAFF).replaceFirst("code=[^&]*", code);

    assertRejected(browser.visit(server.uri(callback)), "expired", "invalid_grant");
  }

  @Test
  void callback_counts_once() {
    URI callback = server.uri(callback(STAFF) + "&iss=" + issuer);

    assertThat(browser.visit(callback)).isEqualTo("/");
    assertThat(browser.visit(callback)).isEqualTo(FAILED + "expired");
    assertThat(server.sessions).hasSize(1);
  }

  @Test
  void late_callback_is_rejected() {
    String callback = callback(STAFF);
    clock.advance(Attempt.LIFETIME.plusSeconds(1));

    assertRejected(browser.visit(server.uri(callback)), "expired", "attempt has expired");
    assertThat(browser.cookies).isEmpty();
  }

  static Stream<Arguments> badClaims() {
    return Stream.of(
        badClaim("iss does not match", token -> token.issuer("https://example.com")),
        badClaim("iss does not match", token -> token.issuer(null)),
        badClaim("aud does not include", token -> token.audience("other")),
        badClaim("aud does not include", token -> token.audience(List.of())),
        badClaim("azp is", token -> token.claim("azp", "other")),
        badClaim("azp is", token -> token.audience(List.of(CLIENT, "other")).claim("azp", null)),
        badClaim("nonce does not match", token -> token.claim("nonce", "other")),
        badClaim("nonce does not match", token -> token.claim("nonce", null)),
        badClaim("sub is", token -> token.subject(null)),
        badClaim("exp is", token -> token.expirationTime(null)),
        badClaim("iat is", token -> token.issueTime(null)));
  }

  private static Arguments badClaim(String reason, UnaryOperator<JWTClaimsSet.Builder> edit) {
    return argumentSet(reason, reason, edit);
  }

  @ParameterizedTest
  @MethodSource("badClaims")
  @Tag("slow")
  void id_token_with_a_bad_claim_is_rejected(
      String reason, UnaryOperator<JWTClaimsSet.Builder> edit) {
    provider.editIdToken(edit);

    assertRejected(logIn(STAFF), "provider", "ID token: " + reason);
  }

  @ParameterizedTest
  @CsvSource({"exp, -1", "iat, 1", "nbf, 1"})
  void clocks_may_differ_by_a_minute(String claim, int sign) {
    provider.editIdToken(
        token -> token.claim(claim, Date.from(clock.instant().plusSeconds(sign * 62L))));
    assertRejected(logIn(STAFF), "provider", "ID token: " + claim);

    provider.editIdToken(
        token -> token.claim(claim, Date.from(clock.instant().plusSeconds(sign * 58L))));
    assertThat(logIn(STAFF)).isEqualTo("/");
  }

  @Test
  void id_token_without_a_signature_is_rejected() {
    provider.forgeIdToken(claims -> new PlainJWT(claims).serialize());

    assertRejected(logIn(STAFF), "provider", "algorithm");
  }

  @Test
  void id_token_signed_with_a_shared_key_is_rejected() throws JOSEException {
    JWK key = new OctetSequenceKeyGenerator(256).keyID("default").generate();
    provider.edit(KEYS, json -> json.put("keys", List.of(key.toJSONObject())));
    provider.forgeIdToken(claims -> MockProvider.sign(claims, key, JWSAlgorithm.HS256));

    assertRejected(logIn(STAFF), "provider", "algorithm");
  }

  @Test
  void id_token_signed_by_another_is_rejected() throws JOSEException {
    JWK key = new RSAKeyGenerator(2048).generate();
    provider.forgeIdToken(claims -> MockProvider.sign(claims, key, JWSAlgorithm.RS256));

    assertRejected(logIn(STAFF), "provider", "signature");
  }

  @Test
  @Tag("slow")
  void new_key_of_the_provider_counts_at_once() {
    assertThat(logIn(STAFF)).isEqualTo("/");
    for (String algorithm : List.of("ES256", "RS256")) {
      provider.rotateKey(algorithm);
      assertThat(logIn(STAFF)).as(algorithm).isEqualTo("/");
    }
  }

  @Test
  void claims_missing_from_the_id_token_come_from_userinfo() {
    provider.editIdToken(token -> token.claim("groups", null).claim("email", "token@example.com"));
    logIn(STAFF);
    provider.editIdToken(token -> token.claim("email", null).claim("groups", "ops"));
    logIn(STAFF);

    assertThat(server.sessions)
        .containsExactly(
            new Session(
                "token@example.com", List.of(new Grant(Set.of(Permission.WRITE), Set.of("shop")))),
            new Session(NAME, List.of(Grant.everywhere(Permission.ADMINISTER))));
  }

  @Test
  void userinfo_of_another_subject_is_rejected() {
    provider.editIdToken(token -> token.claim("groups", null));
    provider.edit(USER_INFO, json -> json.put("sub", "other"));

    assertRejected(logIn(STAFF), "provider", "userinfo: sub");
  }

  @Test
  void role_for_all_users_needs_no_groups() {
    roles = List.of("*=viewer");
    server = start();

    assertThat(logIn("{'email': 'staff@example.com'}")).isEqualTo("/");
    assertThat(provider.requests(USER_INFO)).isEmpty();
  }

  @Test
  void user_without_a_role_is_rejected_by_name() {
    assertRejected(
        logIn("{'email': 'staff@example.com', 'groups': ['Staff']}"), "no-role", "groups");
    assertThat(server.rejections).extracting(Rejection::principal).containsExactly(NAME);
  }

  @ParameterizedTest
  @ValueSource(strings = {"'_claim_names': {'groups': 'src1'}", "'hasgroups': true"})
  void group_overage_is_rejected_with_its_remedy(String claim) {
    assertRejected(
        logIn("{'email': 'staff@example.com', " + claim + "}"), "too-many-groups", "use app roles");
  }

  @Test
  void unverified_email_is_rejected() {
    assertRejected(logIn(STAFF.replace("{", "{'email_verified': false, ")), "denied", "verified");
  }

  static Stream<Arguments> badAnswers() {
    String tooLong = "{" + " ".repeat(BackChannel.RESPONSE_BYTES_MAX) + "}";
    return Stream.of(
        badAnswer(
            "discovery failed with HTTP status 503", mock -> mock.replace(DISCOVERY, 503, "")),
        badAnswer(
            "discovery failed with HTTP status 302", mock -> mock.replace(DISCOVERY, 302, "")),
        badAnswer(
            "discovery: no OpenID provider metadata",
            mock -> mock.replace(DISCOVERY, 200, "<html>")),
        badAnswer("larger than", mock -> mock.replace(DISCOVERY, 200, tooLong)),
        badAnswer(
            "discovery: the provider reports a different issuer",
            mock -> mock.edit(DISCOVERY, json -> json.put("issuer", json.get("issuer") + "2"))),
        badAnswer(
            "discovery: jwks_uri", mock -> mock.edit(DISCOVERY, json -> json.remove("jwks_uri"))),
        badAnswer(
            "discovery: authorization_endpoint",
            mock ->
                mock.edit(
                    DISCOVERY, json -> json.put("authorization_endpoint", "javascript:void(0)"))),
        badAnswer(
            "invalid_client",
            mock ->
                mock.replace(
                    TOKEN,
                    401,
                    "{\"error\": \"invalid_client\", \"error_description\": \"" + SECRET + "\"}")),
        badAnswer("status 500", mock -> mock.replace(TOKEN, 500, SECRET)),
        badAnswer("not a valid token response", mock -> mock.replace(TOKEN, 200, "{" + SECRET)),
        badAnswer("not a valid token response", mock -> mock.forgeIdToken(_ -> SECRET)),
        badAnswer("no ID token", mock -> mock.edit(TOKEN, json -> json.remove("id_token"))),
        badAnswer("keys: status 404", mock -> mock.replace(KEYS, 404, "")),
        badAnswer("not a JWK set", mock -> mock.replace(KEYS, 200, "{}")),
        badAnswer("signature", mock -> mock.replace(KEYS, 200, "{\"keys\": []}")));
  }

  private static Arguments badAnswer(String reason, Consumer<MockProvider> fault) {
    return argumentSet(reason, reason, fault);
  }

  @ParameterizedTest
  @MethodSource("badAnswers")
  @Tag("slow")
  void bad_response_fails_this_login_and_not_the_next(String reason, Consumer<MockProvider> fault) {
    fault.accept(provider);
    assertRejected(logIn(STAFF), "provider", reason);

    provider.reset();
    assertThat(logIn(STAFF)).isEqualTo("/");
    assertThat(provider.requests(DISCOVERY)).hasSize(1);
  }

  @Test
  @Tag("slow")
  void certificate_of_the_provider_must_be_trusted() throws GeneralSecurityException {
    Ssl own = new Ssl();
    try (MockProvider secure = new MockProvider(own)) {
      issuer = secure.issuer();
      server = start();
      assertRejected(logIn(STAFF), "provider", "TLS");

      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(own.getSslKeystore().getKeyStore());
      tls = SSLContext.getInstance("TLS");
      tls.init(null, trust.getTrustManagers(), null);
      server = start();
      browser.close();
      browser = new Browser(tls);
      assertThat(logIn(STAFF)).isEqualTo("/");
    }
  }

  @Test
  void provider_that_stalls_during_its_response_times_out() throws IOException {
    timeout = Duration.ofSeconds(2);
    try (ServerSocket silent = silentProvider()) {
      CompletableFuture<HttpResponse<String>> answer = browser.getAsync(server.uri("/auth/login"));
      try (Socket authorizationQuery = silent.accept()) {
        authorizationQuery
            .getOutputStream()
            .write("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n{".getBytes(US_ASCII));

        assertRejected(
            answer.join().headers().firstValue("location").orElseThrow(),
            "provider",
            "no response within");
      }
    }
  }

  @Test
  void logins_that_wait_for_the_provider_are_bounded() throws IOException {
    List<CompletableFuture<HttpResponse<String>>> waiting = new ArrayList<>();
    List<Socket> authorizationQuery = new ArrayList<>();
    try (ServerSocket silent = silentProvider()) {
      for (int i = 0; i < LoginPaths.REQUESTS_MAX; i++) {
        waiting.add(browser.getAsync(server.uri("/auth/login")));
        authorizationQuery.add(silent.accept());
      }
      assertThat(browser.get(server.uri("/auth/login")).statusCode()).isEqualTo(503);

      for (Socket socket : authorizationQuery) {
        socket
            .getOutputStream()
            .write("HTTP/1.1 500 No\r\nContent-Length: 0\r\n\r\n".getBytes(US_ASCII));
      }
      waiting.forEach(answer -> assertThat(answer.join().statusCode()).isEqualTo(303));
      assertThat(browser.visit(server.uri("/auth/callback"))).isEqualTo(FAILED + "expired");
    } finally {
      for (Socket socket : authorizationQuery) {
        socket.close();
      }
    }
  }

  @Test
  void unavailable_provider_fails_the_login_and_not_startup() throws IOException {
    try (UnusedPort port = UnusedPort.reserve()) {
      issuer = URI.create("http://127.0.0.1:" + port.number());
      server = start();

      assertRejected(logIn(STAFF), "provider", "discovery: connection failed");
    }
  }

  @Test
  void session_that_cannot_be_stored_is_reported_as_unavailable() {
    server.canStore = false;

    assertThat(browser.get(server.uri(callback(STAFF))).statusCode()).isEqualTo(503);
    assertThat(browser.cookies).doesNotContainKey("session");
  }

  /** Starts a server whose provider is this socket. */
  private ServerSocket silentProvider() throws IOException {
    ServerSocket socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    socket.setSoTimeout(60_000);
    issuer = URI.create("http://127.0.0.1:" + socket.getLocalPort());
    server = start();
    return socket;
  }

  private LoginServer start() {
    LoginConfig config =
        new LoginConfig(
            issuer,
            new LoginConfig.Client(CLIENT, secret, List.of("email")),
            URI.create(externalUrl),
            "email",
            "groups",
            GroupRoles.parse(roles),
            timeout);
    servers.add(new LoginServer(config, tls, clock));
    return servers.getLast();
  }

  private String callback(String claims) {
    return browser.signIn(browser.visit(server.uri("/auth/login")), claims);
  }

  /** Returns the browser's final URL. */
  private String logIn(String claims) {
    String page = browser.visit(server.uri("/auth/login"));
    return page.startsWith(FAILED) ? page : browser.visit(server.uri(browser.signIn(page, claims)));
  }

  private static OAuth2HttpRequest tokenRequest() {
    return provider.requests(TOKEN).getLast();
  }

  private static QueryParams tokenForm() {
    return QueryParams.fromQueryString(tokenRequest().getBody());
  }

  /** The reason is logged, so it must not contain codes, states or tokens, which are long words. */
  private void assertRejected(String location, String error, String reason) {
    assertThat(location).isEqualTo(FAILED + error);
    assertThat(server.sessions).isEmpty();
    assertThat(browser.cookies).doesNotContainKey("session");
    assertThat(server.rejections).hasSize(1);
    assertThat(server.rejections.getFirst().reason())
        .contains(reason)
        .doesNotContain(SECRET)
        .doesNotContainPattern("[\\w-]{30}");
  }
}
