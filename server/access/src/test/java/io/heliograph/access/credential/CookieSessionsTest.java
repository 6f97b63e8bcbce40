package io.heliograph.access.credential;

import static io.heliograph.access.Permission.READ;
import static io.heliograph.access.credential.Credential.Kind.SESSION;
import static io.heliograph.access.credential.Credential.Kind.TOKEN;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.google.common.collect.MoreCollectors;
import com.linecorp.armeria.common.Cookie;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.server.Server;
import com.linecorp.armeria.server.ServerBuilder;
import com.linecorp.armeria.server.ServiceConfig;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.heliograph.access.Grant;
import io.heliograph.access.Identity;
import io.heliograph.access.TestRequests;
import io.heliograph.access.audit.Audit;
import io.heliograph.access.audit.AuditEvent;
import io.heliograph.testkit.VirtualClock;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class CookieSessionsTest {
  private static final Grant READER = new Grant(Set.of(READ), Set.of("firm"));
  private static final Duration DURATION = Duration.ofHours(12);

  private final VirtualClock clock = new VirtualClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final MapStore store = new MapStore();
  private final List<AuditEvent> events = new CopyOnWriteArrayList<>();
  private CredentialRegistry credentials = registry(Optional.empty());

  private CredentialRegistry registry(Optional<AdminToken> admin) {
    return new CredentialRegistry(store, admin, clock, new SecureRandom());
  }

  private CookieSessions sessions(boolean isBehindTls, String basePath) {
    Audit audit = event -> CompletableFuture.completedFuture(events.add(event));
    CookieSessions.Site site = new CookieSessions.Site(isBehindTls, basePath, TestRequests.PROXIES);
    return new CookieSessions(credentials, audit, DURATION, site, clock);
  }

  private ResponseHeaders post(String path, String header) throws Exception {
    ServerBuilder server = Server.builder();
    sessions(false, "").install(server);
    ServiceRequestContext context = TestRequests.context("POST " + path, header);
    ServiceConfig route =
        server.build().serviceConfigs().stream()
            .filter(config -> config.route().patternString().equals(path))
            .collect(MoreCollectors.onlyElement());
    return route.service().serve(context, context.request()).aggregate().join().headers();
  }

  private static Cookie cookie(ResponseHeaders response) {
    assertThat(response.status()).isEqualTo(HttpStatus.NO_CONTENT);
    assertThat(response.get("cache-control")).isEqualTo("no-store");
    return Iterables.getOnlyElement(response.cookies());
  }

  private Cookie logIn(String token) throws Exception {
    return cookie(post("/auth/token", "x-heliograph-token: " + token));
  }

  private ResponseHeaders logOut(Cookie session) throws Exception {
    return post("/auth/logout", "cookie: " + session.toCookieHeader());
  }

  private Optional<Identity> identity(Cookie session) {
    return credentials.verify(SESSION, session.value());
  }

  private String tokenFor(Duration lifetime) throws InterruptedException {
    Optional<Instant> end = Optional.of(clock.instant().plus(lifetime));
    return credentials.makeToken("ci", READER, List.of(), end, "").secret();
  }

  @Test
  void session_has_the_permissions_of_its_token_and_is_audited() throws Exception {
    String token = tokenFor(Duration.ofDays(1));

    Identity session = identity(logIn(token)).orElseThrow();

    assertThat(session.grants()).containsExactly(READER);
    assertThat(events)
        .containsExactly(
            new AuditEvent(
                AuditEvent.Kind.CHANGE,
                "token:ci",
                session.credentialId(),
                "",
                "login",
                "token " + TokenFormat.idOf(token),
                "ok",
                "127.0.0.1"));
  }

  @ParameterizedTest
  @CsvSource({"PT1H, PT1H", "P30D, PT12H"})
  void session_ends_after_its_duration_or_with_its_token(Duration token, Duration expected)
      throws Exception {
    Cookie session = logIn(tokenFor(token));

    assertThat(identity(session).orElseThrow().end()).contains(clock.instant().plus(expected));
    assertThat(session.maxAge()).isBetween(expected.toSeconds(), expected.toSeconds() + 1);
  }

  @Test
  void session_survives_a_restart_but_not_the_revocation_of_its_token() throws Exception {
    String token = MapStore.token(credentials, READER);
    Cookie session = logIn(token);

    credentials = registry(Optional.empty());
    assertThat(identity(session)).isPresent();
    credentials.revoke(TokenFormat.idOf(token), "");

    assertThat(identity(session)).isEmpty();
  }

  @Test
  void new_admin_token_ends_the_sessions_of_the_old_one(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("old");
    AdminToken old = AdminToken.make(file, new SecureRandom());
    credentials = registry(Optional.of(old));
    Cookie session = cookie(post("/auth/token", "authorization: " + old.authorization()));

    credentials = registry(Optional.of(AdminToken.read(file)));
    assertThat(identity(session).map(Identity::principal)).contains("token:admin");
    credentials =
        registry(Optional.of(AdminToken.make(directory.resolve("new"), new SecureRandom())));

    assertThat(identity(session)).isEmpty();
  }

  @Test
  void session_and_token_cannot_stand_in_for_each_other() throws Exception {
    String token = MapStore.token(credentials, READER);
    Cookie session = logIn(token);

    for (String header :
        List.of("cookie: " + session.toCookieHeader(), "x-heliograph-token: " + session.value())) {
      assertThat(post("/auth/token", header).status()).isEqualTo(HttpStatus.UNAUTHORIZED);
    }
    assertThat(logOut(Cookie.ofSecure(session.name(), token)).status())
        .isEqualTo(HttpStatus.NO_CONTENT);
    assertThat(credentials.verify(TOKEN, token)).isPresent();
  }

  @Test
  void login_removes_no_token_even_if_it_has_expired() throws Exception {
    String expired = tokenFor(Duration.ofHours(1));
    clock.advance(Duration.ofHours(2));

    logIn(MapStore.token(credentials, READER));

    assertThat(store.stored).containsKey(TokenFormat.idOf(expired));
  }

  @Test
  void logout_ends_only_this_session_and_removes_its_cookie() throws Exception {
    String token = MapStore.token(credentials, READER);
    Cookie session = logIn(token);
    Cookie other = logIn(token);

    ResponseHeaders response = logOut(session);

    assertThat(cookie(response).maxAge()).isZero();
    assertThat(response.get("x-heliograph-incomplete")).isNull();
    assertThat(identity(session)).isEmpty();
    assertThat(identity(other)).isPresent();
    assertThat(events).extracting(AuditEvent::action).containsExactly("login", "login", "logout");
  }

  @Test
  void logout_that_is_not_backed_up_warns() throws Exception {
    store.warning = Optional.of("the upload failed");

    assertThat(logOut(logIn(MapStore.token(credentials, READER))).get("x-heliograph-incomplete"))
        .isEqualTo("the upload failed");
  }

  @Test
  void login_and_logout_fail_while_they_cannot_be_stored() throws Exception {
    String token = MapStore.token(credentials, READER);
    Cookie session = logIn(token);
    store.isWritable = false;

    assertThat(List.of(post("/auth/token", "x-heliograph-token: " + token), logOut(session)))
        .allMatch(response -> response.status().code() == 503 && response.cookies().isEmpty());
    assertThat(events).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"false, '', /", "true, /heliograph, /heliograph"})
  void cookie_is_hidden_from_scripts_and_limited_to_the_site(
      boolean isBehindTls, String basePath, String path) throws Exception {
    Cookie session =
        sessions(isBehindTls, basePath)
            .begin("ada", List.of(READER), List.of(), TestRequests.context("GET /auth/callback"));

    assertThat(session)
        .returns(true, Cookie::isHttpOnly)
        .returns("Lax", Cookie::sameSite)
        .returns(isBehindTls, Cookie::isSecure)
        .returns(path, Cookie::path);
    assertThat(identity(session).orElseThrow().end()).contains(clock.instant().plus(DURATION));
    assertThat(events).extracting(AuditEvent::request).containsExactly("provider");
  }

  @Test
  void failed_login_is_audited_with_the_address_of_the_client() {
    sessions(false, "")
        .reject("ada", "no role", TestRequests.context("GET /", "x-forwarded-for: 192.0.2.1"));

    assertThat(events)
        .containsExactly(
            new AuditEvent(
                AuditEvent.Kind.REFUSAL, "ada", "", "", "login", "", "no role", "192.0.2.1"));
  }
}
