package io.heliograph.access.login;

import com.linecorp.armeria.common.Cookie;
import com.linecorp.armeria.common.RequestHeaders;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Stores login attempts in cookies, one each, as several tabs may log in at once. Immutable. */
final class AttemptCookies {

  /** The limit for all attempts together: half of the limit on a request's headers. */
  private static final int BYTES_MAX = 4_096;

  private final boolean isSecure;
  private final String prefix;

  AttemptCookies(boolean isSecure) {
    this.isSecure = isSecure;
    // With this prefix, browsers let no other host of the domain set the cookie.
    this.prefix = (isSecure ? "__Host-" : "") + "heliograph_login_";
  }

  /** The cookies that add an attempt, and remove the oldest attempts if they no longer fit. */
  List<Cookie> add(Attempt attempt, RequestHeaders request) {
    List<Cookie> cookies = new ArrayList<>();
    cookies.add(cookie(attempt, attempt.serialize(), Attempt.LIFETIME.toSeconds()));
    int bytes = sizeBytes(attempt);
    for (Attempt earlier : newestFirst(request)) {
      bytes += sizeBytes(earlier);
      if (bytes > BYTES_MAX) {
        cookies.add(remove(earlier));
      }
    }
    return cookies;
  }

  Optional<Attempt> find(String state, RequestHeaders request) {
    return newestFirst(request).stream().filter(attempt -> attempt.hasState(state)).findFirst();
  }

  Cookie remove(Attempt attempt) {
    return cookie(attempt, "", 0);
  }

  private List<Attempt> newestFirst(RequestHeaders request) {
    return request.cookies().stream()
        .filter(cookie -> cookie.name().startsWith(prefix))
        .flatMap(cookie -> Attempt.parse(cookie.value()).stream())
        .sorted(Comparator.comparing(Attempt::started).reversed())
        .toList();
  }

  private int sizeBytes(Attempt attempt) {
    return name(attempt).length() + attempt.serialize().length() + "=; ".length();
  }

  private String name(Attempt attempt) {
    return prefix + attempt.state().getValue().substring(0, 8);
  }

  private Cookie cookie(Attempt attempt, String value, long seconds) {
    // Not Strict, because the browser returns from another site.
    return Cookie.secureBuilder(name(attempt), value)
        .secure(isSecure)
        .httpOnly(true)
        .sameSite("Lax")
        .path("/")
        .maxAge(seconds)
        .build();
  }
}
