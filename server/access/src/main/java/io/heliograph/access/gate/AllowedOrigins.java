package io.heliograph.access.gate;

import static java.util.stream.Collectors.toUnmodifiableSet;

import com.google.common.base.Ascii;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.RequestHeaders;
import java.net.URI;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Distinguishes the server's own pages from pages of other origins. Immutable. */
public final class AllowedOrigins {

  private static final String FORWARDED_HOST = "x-forwarded-host";

  private final Optional<String> external;
  private final Set<String> senders;

  /**
   * @param externalUrl the URL of the server's own pages, if it is configured
   * @param senders origins whose pages may send telemetry; {@code *} for any
   */
  public AllowedOrigins(Optional<URI> externalUrl, Collection<String> senders) {
    this.external = externalUrl.map(url -> origin(url.getScheme(), url.getRawAuthority()));
    this.senders = senders.stream().map(Ascii::toLowerCase).collect(toUnmodifiableSet());
  }

  /** Whether pages of this origin may send telemetry. */
  boolean isSender(@Nullable String origin) {
    return origin != null && (senders.contains("*") || senders.contains(Ascii.toLowerCase(origin)));
  }

  /** Whether a browser sent the request for a page of another origin. Links do not count. */
  boolean isCrossOrigin(RequestHeaders headers) {
    String site = headers.get(HttpHeaderNames.SEC_FETCH_SITE);
    if (site == null) {
      // Browsers send that header only to loopback and over TLS, and not with every WebSocket.
      String origin = headers.get(HttpHeaderNames.ORIGIN);
      return origin != null && !isOwn(Ascii.toLowerCase(origin), headers);
    }
    boolean isLink =
        headers.method() == HttpMethod.GET
            && "navigate".equals(headers.get(HttpHeaderNames.SEC_FETCH_MODE));
    return !site.equals("same-origin") && !site.equals("none") && !isLink;
  }

  /** A page cannot set X-Forwarded-Host without a preflight, so it counts from any proxy. */
  private boolean isOwn(String origin, RequestHeaders headers) {
    String scheme = origin.startsWith("https:") ? "https" : "http";
    String forwarded = headers.get(FORWARDED_HOST, "").split(",", 2)[0].strip();
    return origin.equals(origin(scheme, String.valueOf(headers.authority())))
        || (!forwarded.isEmpty() && origin.equals(origin(scheme, forwarded)))
        || external.filter(origin::equals).isPresent();
  }

  /** Formats an origin as browsers do: in lower case, and without the scheme's default port. */
  private static String origin(String scheme, String authority) {
    String origin = Ascii.toLowerCase(scheme + "://" + authority);
    String port = scheme.equals("https") ? ":443" : ":80";
    return origin.endsWith(port) ? origin.substring(0, origin.length() - port.length()) : origin;
  }
}
