package io.heliograph.access.login;

import org.jspecify.annotations.Nullable;

/**
 * A login that has failed. It has no cause, and a message of our own words: parsers' messages
 * repeat their input, which here is codes and tokens.
 */
final class LoginException extends Exception {

  private static final long serialVersionUID = 1L;

  /** The reason given to the login page. */
  enum Kind {
    /** The provider has said no, or gives no name that can be used. */
    DENIED("denied"),
    /** No group of the person has a role. */
    NO_ROLE("no-role"),
    /** This browser has not begun this login, or too long ago. */
    EXPIRED("expired"),
    /** The provider is away, or its answer is wrong. */
    PROVIDER("provider");

    private final String code;

    Kind(String code) {
      this.code = code;
    }

    String code() {
      return code;
    }
  }

  private final Kind kind;
  private final String principal;

  LoginException(Kind kind, String reason) {
    this(kind, reason, "");
  }

  LoginException(Kind kind, String reason, String principal) {
    super(reason, null, false, false);
    this.kind = kind;
    this.principal = principal;
  }

  static LoginException ofProvider(String reason) {
    return new LoginException(Kind.PROVIDER, reason);
  }

  /** An error code of OAuth as it may be shown: anything else could be anybody's text. */
  static String shown(@Nullable String error) {
    return error != null && error.matches("[a-z_]{1,40}") ? error : "an error";
  }

  Kind kind() {
    return kind;
  }

  /** Empty if it is not known. */
  String principal() {
    return principal;
  }

  String reason() {
    return String.valueOf(getMessage());
  }
}
