package io.heliograph.access.credential;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.RequestHeaders;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A secret that a request presents in its headers. */
public record PresentedCredential(Credential.Kind kind, String secret) {

  /** The name of a session's cookie. */
  static final String COOKIE = "heliograph_session";

  /** The UI logs in with this header, because a proxy may need Authorization for itself. */
  private static final String LOGIN_TOKEN = "x-heliograph-token";

  private static final String BEARER = "Bearer ";
  private static final String BASIC = "Basic ";

  /**
   * The credentials of a request, in order of precedence. A bearer token excludes all others. A
   * session precedes a Basic password, which may be meant for a proxy. A malformed header yields a
   * secret that matches no credential.
   *
   * @return empty if neither header has anything for this server
   */
  public static List<PresentedCredential> of(
      @Nullable String authorization, @Nullable String cookies) {
    if (authorization == null) {
      return session(cookies).stream().toList();
    }
    PresentedCredential token =
        new PresentedCredential(Credential.Kind.TOKEN, token(authorization));
    return cookies == null || isBearer(authorization)
        ? List.of(token)
        : Stream.concat(session(cookies).stream(), Stream.of(token)).toList();
  }

  /**
   * The credentials of an HTTP request, in order of precedence.
   *
   * @param pattern the path pattern of the request's route
   */
  public static List<PresentedCredential> of(RequestHeaders headers, String pattern) {
    return pattern.equals(CookieSessions.TOKEN_PATH)
        ? loginToken(headers).stream().toList()
        : of(headers.get(HttpHeaderNames.AUTHORIZATION), headers.get(HttpHeaderNames.COOKIE));
  }

  /** The token that a browser exchanges for a session. */
  static Optional<PresentedCredential> loginToken(RequestHeaders headers) {
    return Optional.ofNullable(headers.get(LOGIN_TOKEN))
        .or(() ->
            Optional.ofNullable(headers.get(HttpHeaderNames.AUTHORIZATION))
                .map(PresentedCredential::token))
        .map(secret -> new PresentedCredential(Credential.Kind.TOKEN, secret));
  }

  static Optional<PresentedCredential> session(@Nullable String cookies) {
    return cookies == null
        ? Optional.empty()
        : Splitter.on(';')
            .trimResults()
            .splitToStream(cookies)
            .filter(cookie -> cookie.startsWith(COOKIE + "="))
            .findFirst()
            .map(cookie ->
                new PresentedCredential(
                    Credential.Kind.SESSION, cookie.substring(COOKIE.length() + 1)));
  }

  /** Whether the header has a bearer token, which no browser adds by itself. */
  public static boolean isBearer(String authorization) {
    return hasScheme(authorization, BEARER);
  }

  private static String token(String authorization) {
    if (isBearer(authorization)) {
      return authorization.substring(BEARER.length()).strip();
    }
    return hasScheme(authorization, BASIC) ? password(authorization.substring(BASIC.length())) : "";
  }

  private static boolean hasScheme(String authorization, String scheme) {
    return authorization.length() >= scheme.length()
        && Ascii.equalsIgnoreCase(authorization.subSequence(0, scheme.length()), scheme);
  }

  /** Extracts the password, which is the token. The user name is ignored. */
  private static String password(String base64) {
    try {
      String pair = new String(Base64.getDecoder().decode(base64.strip()), UTF_8);
      return pair.substring(pair.indexOf(':') + 1).strip();
    } catch (IllegalArgumentException e) {
      return "";
    }
  }

  @Override
  public String toString() {
    return kind.toString();
  }
}
