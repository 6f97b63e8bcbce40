package io.heliograph.access.credential;

import com.linecorp.armeria.common.Cookie;
import com.linecorp.armeria.common.CookieBuilder;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.RequestHeaders;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.common.ResponseHeadersBuilder;
import com.linecorp.armeria.server.ServerBuilder;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.StatusRuntimeException;
import io.heliograph.access.Grant;
import io.heliograph.access.Identity;
import io.heliograph.access.Membership;
import io.heliograph.access.Sessions;
import io.heliograph.access.TrustedProxies;
import io.heliograph.access.audit.Audit;
import io.heliograph.access.audit.AuditEvent;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Browser sessions. A session starts with a provider login or with a token at {@code POST
 * /auth/token}, and ends at {@code POST /auth/logout}. Scripts cannot read its cookie. Thread-safe.
 */
public final class CookieSessions implements Sessions {

  static final String TOKEN_PATH = "/auth/token";

  /**
   * How browsers reach the server.
   *
   * @param isBehindTls whether users reach the server over TLS, even if a proxy terminates it
   * @param basePath the base path of the server's pages, without a trailing slash; empty for none
   */
  public record Site(boolean isBehindTls, String basePath, TrustedProxies proxies) {}

  private final CredentialRegistry credentials;
  private final Audit audit;
  private final Duration duration;
  private final Site site;
  private final InstantSource clock;

  public CookieSessions(
      CredentialRegistry credentials,
      Audit audit,
      Duration duration,
      Site site,
      InstantSource clock) {
    this.credentials = credentials;
    this.audit = audit;
    this.duration = duration;
    this.site = site;
    this.clock = clock;
  }

  private interface ResponseFactory {
    ResponseHeaders make() throws InterruptedException;
  }

  /** Adds the two routes. The gate requires read permission for the token route. */
  public void install(ServerBuilder builder) {
    builder
        .route()
        .post(TOKEN_PATH)
        .build((context, request) -> toResponse(() -> withToken(context)));
    builder
        .route()
        .post("/auth/logout")
        .build((context, request) -> toResponse(() -> logOut(context)));
  }

  private static HttpResponse toResponse(ResponseFactory handler) {
    CompletableFuture<HttpResponse> response = new CompletableFuture<>();
    Thread.ofVirtual()
        .name("session")
        .start(() -> {
          try {
            response.complete(HttpResponse.of(handler.make()));
          } catch (StatusRuntimeException | InterruptedException e) {
            response.complete(
                HttpResponse.of(
                    HttpStatus.SERVICE_UNAVAILABLE,
                    MediaType.PLAIN_TEXT_UTF_8,
                    "the session cannot be stored right now; try again\n"));
          } catch (RuntimeException e) {
            response.completeExceptionally(e);
          }
        });
    return HttpResponse.of(response);
  }

  /** Accepts only a token: if a session could create another, it would never expire. */
  private ResponseHeaders withToken(ServiceRequestContext context) throws InterruptedException {
    Optional<Identity> found = verifyPresented(context, Credential.Kind.TOKEN);
    if (found.isEmpty()) {
      return ResponseHeaders.of(
          HttpStatus.UNAUTHORIZED, HttpHeaderNames.WWW_AUTHENTICATE, "Bearer");
    }
    Identity token = found.get();
    Instant latest = clock.instant().plus(duration);
    Instant end = token.end().filter(latest::isAfter).orElse(latest);
    return withCookie(begin(token, end, context));
  }

  private ResponseHeaders logOut(ServiceRequestContext context) throws InterruptedException {
    Optional<Identity> session = verifyPresented(context, Credential.Kind.SESSION);
    if (session.isEmpty()) {
      return ResponseHeaders.of(HttpStatus.NO_CONTENT);
    }
    credentials.revoke(session.get().credentialId(), session.get().principal());
    note("logout", session.get(), "", context);
    ResponseHeadersBuilder response = withCookie(cookie("", context).maxAge(0).build()).toBuilder();
    credentials.backUp().ifPresent(warning -> response.add("x-heliograph-incomplete", warning));
    return response.build();
  }

  private Optional<Identity> verifyPresented(ServiceRequestContext context, Credential.Kind kind) {
    RequestHeaders headers = context.request().headers();
    Optional<PresentedCredential> presented =
        kind == Credential.Kind.TOKEN
            ? PresentedCredential.loginToken(headers)
            : PresentedCredential.session(headers.get(HttpHeaderNames.COOKIE));
    return presented.flatMap(credential -> credentials.verify(kind, credential.secret()));
  }

  private static ResponseHeaders withCookie(Cookie cookie) {
    return ResponseHeaders.builder(HttpStatus.NO_CONTENT)
        .cookie(cookie)
        .set(HttpHeaderNames.CACHE_CONTROL, "no-store")
        .build();
  }

  @Override
  public Cookie begin(
      String principal,
      List<Grant> grants,
      List<Membership> memberships,
      ServiceRequestContext request)
      throws InterruptedException {
    Identity user = new Identity(principal, "", grants, memberships, Optional.empty());
    return begin(user, clock.instant().plus(duration), request);
  }

  private Cookie begin(Identity origin, Instant end, ServiceRequestContext request)
      throws InterruptedException {
    CredentialRegistry.Issued session = credentials.beginSession(origin, end);
    String tokenId = origin.credentialId();
    String loginMethod = tokenId.isEmpty() ? "provider" : "token " + tokenId;
    note("login", session.credential().identity(), loginMethod, request);
    long seconds = Duration.between(clock.instant(), end).toSeconds() + 1;
    return cookie(session.secret(), request).maxAge(seconds).build();
  }

  private CookieBuilder cookie(String value, ServiceRequestContext request) {
    return Cookie.secureBuilder(PresentedCredential.COOKIE, value)
        .path(site.basePath().isEmpty() ? "/" : site.basePath())
        .httpOnly(true)
        .sameSite("Lax")
        .secure(site.isBehindTls() || request.sessionProtocol().isTls());
  }

  private void note(
      String action, Identity session, String loginMethod, ServiceRequestContext request) {
    audit.note(
        new AuditEvent(
            AuditEvent.Kind.CHANGE,
            session.principal(),
            session.credentialId(),
            "",
            action,
            loginMethod,
            AuditEvent.OK,
            peer(request)));
  }

  @Override
  public void reject(String principal, String reason, ServiceRequestContext request) {
    audit.note(
        new AuditEvent(
            AuditEvent.Kind.REFUSAL, principal, "", "", "login", "", reason, peer(request)));
  }

  private String peer(ServiceRequestContext request) {
    return site.proxies().clientOf(request);
  }
}
