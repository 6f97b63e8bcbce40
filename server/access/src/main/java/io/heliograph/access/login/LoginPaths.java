package io.heliograph.access.login;

import com.linecorp.armeria.common.Cookie;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.QueryParams;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.common.util.TimeoutMode;
import com.linecorp.armeria.server.ServerBuilder;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.StatusRuntimeException;
import io.heliograph.access.Grant;
import io.heliograph.access.Membership;
import io.heliograph.access.Sessions;
import io.heliograph.access.TeamDirectory;
import io.heliograph.access.login.LoginException.Kind;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The two login routes: one redirects the browser to the provider, and the other handles the
 * callback and creates a session. Each request blocks on its own virtual thread. Thread-safe.
 */
public final class LoginPaths {

  static final String LOGIN = "/auth/login";
  static final String CALLBACK = "/auth/callback";

  /** Limits these anonymous requests, each of which can hold a provider connection and response. */
  static final int REQUESTS_MAX = 32;

  /** Marks a browser that was already redirected to the external URL, which a proxy may hide. */
  private static final String MOVED = "moved";

  /** The request timeout, in provider timeouts: for four requests and for storing the session. */
  private static final int REQUEST_TIMEOUT_FACTOR = 6;

  private static final String OVERAGE =
      "the provider omitted the groups because the user has too many (group overage); have it send only the groups assigned to the application, or use app roles with auth.oidc.groups-claim=roles";

  private static final Duration WARNING_INTERVAL = Duration.ofSeconds(10);
  private static final Logger logger = LoggerFactory.getLogger(LoginPaths.class);

  private interface Step {
    HttpResponse take(ServiceRequestContext request) throws LoginException, InterruptedException;
  }

  private final LoginConfig config;
  private final Sessions sessions;
  private final TeamDirectory teams;
  private final InstantSource clock;
  private final Provider provider;
  private final AttemptCookies attempts;
  private final Semaphore permits = new Semaphore(REQUESTS_MAX);
  private final AtomicReference<Instant> nextWarning = new AtomicReference<>(Instant.MIN);

  /** Does not contact the provider yet. */
  public LoginPaths(
      LoginConfig config,
      SSLContext tls,
      Sessions sessions,
      TeamDirectory teams,
      InstantSource clock) {
    this.config = config;
    this.sessions = sessions;
    this.teams = teams;
    this.clock = clock;
    this.provider = new Provider(config, tls, teams, clock);
    this.attempts = new AttemptCookies(config.externalUrl().getScheme().equals("https"));
  }

  public void install(ServerBuilder server) {
    server
        .route()
        .path(LOGIN)
        .methods(HttpMethod.GET)
        .build((request, _) -> serve(this::begin, request));
    server
        .route()
        .path(CALLBACK)
        .methods(HttpMethod.GET)
        .build((request, _) -> serve(this::finish, request));
  }

  private HttpResponse serve(Step step, ServiceRequestContext request) {
    request.mutateAdditionalResponseHeaders(headers ->
        headers
            .set(HttpHeaderNames.CACHE_CONTROL, "no-store")
            .set(HttpHeaderNames.REFERRER_POLICY, "no-referrer"));
    if (!permits.tryAcquire()) {
      return unavailable("too many concurrent logins");
    }
    request.setRequestTimeout(
        TimeoutMode.SET_FROM_NOW, config.timeout().multipliedBy(REQUEST_TIMEOUT_FACTOR));
    return HttpResponse.of(
        CompletableFuture.supplyAsync(
            () -> toResponse(step, request), task -> Thread.ofVirtual().name("login").start(task)));
  }

  private HttpResponse toResponse(Step step, ServiceRequestContext request) {
    try {
      return step.take(request);
    } catch (LoginException e) {
      return reject(e, request, List.of());
    } catch (StatusRuntimeException e) {
      return unavailable("the session cannot be stored now");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return unavailable("the server is stopping");
    } catch (RuntimeException e) {
      // Nimbus throws these for some malformed responses, and quotes them in the message.
      String reason = "invalid response: " + e.getClass().getName();
      return reject(LoginException.ofProvider(reason), request, List.of());
    } finally {
      permits.release();
    }
  }

  private HttpResponse begin(ServiceRequestContext request)
      throws LoginException, InterruptedException {
    Attempt attempt = Attempt.begin(clock.instant(), request.queryParams().get("next", "/"));
    if (!isAtExternalHost(request) && !request.queryParams().contains(MOVED)) {
      // A cookie set under another host name of this server would not be sent to the callback.
      String query = QueryParams.of("next", attempt.next(), MOVED, "1").toQueryString();
      return redirect(config.externalUrl() + LOGIN + "?" + query, List.of());
    }
    return redirect(
        provider.loginPage(attempt).toASCIIString(),
        attempts.add(attempt, request.request().headers()));
  }

  private boolean isAtExternalHost(ServiceRequestContext request) {
    String authority = String.valueOf(request.request().authority());
    return authority.replaceFirst(":\\d+$", "").equalsIgnoreCase(config.externalUrl().getHost());
  }

  private HttpResponse finish(ServiceRequestContext request)
      throws LoginException, InterruptedException {
    QueryParams query = request.queryParams();
    Attempt attempt =
        attempts
            .find(query.get("state", ""), request.request().headers())
            .orElseThrow(() ->
                new LoginException(
                    Kind.EXPIRED,
                    "callback: state does not match a login started in this browser"));
    Cookie removalCookie = attempts.remove(attempt);
    try {
      Claims claims = provider.identify(code(query, attempt), query.get("iss"), attempt);
      return redirect(attempt.next(), List.of(admit(claims, request), removalCookie));
    } catch (LoginException e) {
      return reject(e, request, List.of(removalCookie));
    }
  }

  private String code(QueryParams query, Attempt attempt) throws LoginException {
    if (attempt.isExpired(clock.instant())) {
      throw new LoginException(Kind.EXPIRED, "callback: the login attempt has expired");
    }
    String error = query.get("error");
    if (error != null) {
      throw new LoginException(
          error.equals("access_denied") ? Kind.DENIED : Kind.PROVIDER,
          "callback: " + LoginException.sanitize(error));
    }
    String code = query.get("code", "");
    if (code.isBlank()) {
      throw LoginException.ofProvider("callback: the provider sent no authorization code");
    }
    return code;
  }

  private Cookie admit(Claims claims, ServiceRequestContext request)
      throws LoginException, InterruptedException {
    String principal = claims.principal(config.nameClaim());
    Set<String> groups = claims.strings(config.groupsClaim());
    List<Grant> grants = config.roles().grantsOf(groups);
    List<Membership> memberships = teams.ofGroups(groups::contains);
    boolean isOverage = claims.isOverage(config.groupsClaim());
    if (grants.isEmpty() && memberships.isEmpty()) {
      String reason = isOverage ? OVERAGE : groups.size() + " groups, none with a role";
      throw new LoginException(
          isOverage ? Kind.TOO_MANY_GROUPS : Kind.NO_ROLE,
          "claim " + config.groupsClaim() + ": " + reason,
          principal);
    }
    if (isOverage && isTimeToWarn()) {
      logger.warn("{} has only the roles of the group *, and no team: {}", principal, OVERAGE);
    }
    return sessions.begin(principal, grants, memberships, request);
  }

  private HttpResponse reject(
      LoginException failure, ServiceRequestContext request, List<Cookie> cookies) {
    if (failure.kind() != Kind.EXPIRED && isTimeToWarn()) {
      logger.warn("login failed: {}", failure.reason());
    }
    sessions.reject(failure.principal(), failure.reason(), request);
    return redirect("/?login-error=" + failure.kind().code(), cookies);
  }

  private boolean isTimeToWarn() {
    Instant now = clock.instant();
    Instant next =
        nextWarning.getAndUpdate(at -> now.isBefore(at) ? at : now.plus(WARNING_INTERVAL));
    return !now.isBefore(next);
  }

  private static HttpResponse redirect(String location, List<Cookie> cookies) {
    return HttpResponse.of(
        ResponseHeaders.builder(HttpStatus.SEE_OTHER)
            .set(HttpHeaderNames.LOCATION, location)
            .cookies(cookies)
            .build());
  }

  private static HttpResponse unavailable(String reason) {
    return HttpResponse.builder()
        .status(HttpStatus.SERVICE_UNAVAILABLE)
        .header(HttpHeaderNames.RETRY_AFTER, "5")
        .content(MediaType.PLAIN_TEXT_UTF_8, reason + ": log in again in a moment\n")
        .build();
  }
}
