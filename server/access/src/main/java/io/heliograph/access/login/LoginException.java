package io.heliograph.access.login;

import org.jspecify.annotations.Nullable;

/**
 * A failed login. It has no cause and uses its own message, because parsers' messages quote their
 * input, which here contains codes and tokens.
 */
final class LoginException extends Exception {

  private static final long serialVersionUID = 1L;

  /** The reason given to the login page. */
  enum Kind {
    /** The provider denied access, or returned no usable name. */
    DENIED("denied"),
    /** None of the user's groups has a role. */
    NO_ROLE("no-role"),
    /** The provider omitted the groups because the user has too many, so no role applies. */
    TOO_MANY_GROUPS("too-many-groups"),
    /** This browser did not start the login, or started it too long ago. */
    EXPIRED("expired"),
    /** The provider is unavailable, or its response is invalid. */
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

  /** Returns an OAuth error code if it is safe to display. Anything else is untrusted text. */
  static String sanitize(@Nullable String error) {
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
