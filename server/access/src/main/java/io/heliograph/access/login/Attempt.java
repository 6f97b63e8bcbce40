package io.heliograph.access.login;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.hash.Hashing;
import com.nimbusds.oauth2.sdk.id.Identifier;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.Nonce;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The state of a login between its two requests. The browser stores it, so servers share and store
 * nothing. It needs no signature: forging one only lets users log in as themselves. Immutable.
 *
 * @param secret 256 random bits, from which the state, nonce and code verifier are derived
 * @param next the path to redirect to after the login
 */
record Attempt(String secret, Instant started, String next) {

  /** Enough to find a password and a second factor. */
  static final Duration LIFETIME = Duration.ofMinutes(10);

  /** Browsers keep cookies of up to 4,096 bytes, and Base64 adds a third. */
  private static final int NEXT_LENGTH_MAX = 2_000;

  private static final Pattern TEXT = Pattern.compile("([\\w-]{43})\\.(\\d{1,12})\\.([\\w-]+)");
  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

  Attempt {
    next = ownPath(next);
  }

  static Attempt begin(Instant now, String next) {
    return new Attempt(
        new Identifier(32).getValue(), Instant.ofEpochSecond(now.getEpochSecond()), next);
  }

  /** Parses the output of {@link #serialize}. */
  static Optional<Attempt> parse(String text) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches() || parts.group(3).length() % 4 == 1) {
      return Optional.empty();
    }
    return Optional.of(
        new Attempt(
            parts.group(1),
            Instant.ofEpochSecond(Long.parseLong(parts.group(2))),
            new String(Base64.getUrlDecoder().decode(parts.group(3)), US_ASCII)));
  }

  /** Returns the argument if it is a page of this server, and the home page otherwise. */
  static String ownPath(String text) {
    String path = text.split("[?#]", 2)[0];
    // Browsers treat a backslash as a slash, and strip tabs and line breaks.
    boolean isOwn =
        path.startsWith("/")
            && !path.contains("//")
            && !path.contains("\\")
            && !path.startsWith("/auth/")
            && path.length() <= NEXT_LENGTH_MAX
            && text.chars().allMatch(c -> c > ' ' && c <= '~');
    if (!isOwn) {
      return "/";
    }
    return text.length() <= NEXT_LENGTH_MAX ? text : path;
  }

  String serialize() {
    return secret
        + "."
        + started.getEpochSecond()
        + "."
        + BASE64.encodeToString(next.getBytes(US_ASCII));
  }

  boolean isExpired(Instant now) {
    return Duration.between(started, now).abs().compareTo(LIFETIME) > 0;
  }

  boolean hasState(String state) {
    return MessageDigest.isEqual(state().getValue().getBytes(US_ASCII), state.getBytes(US_ASCII));
  }

  State state() {
    return new State(derive("state"));
  }

  Nonce nonce() {
    return new Nonce(derive("nonce"));
  }

  CodeVerifier verifier() {
    return new CodeVerifier(derive("verifier"));
  }

  private String derive(String purpose) {
    return BASE64.encodeToString(
        Hashing.hmacSha256(secret.getBytes(US_ASCII)).hashString(purpose, US_ASCII).asBytes());
  }

  @Override
  public String toString() {
    return "login started at " + started;
  }
}
