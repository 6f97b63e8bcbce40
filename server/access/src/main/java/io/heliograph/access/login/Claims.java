package io.heliograph.access.login;

import io.heliograph.access.login.LoginException.Kind;
import java.text.Normalizer;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A provider's claims about a user. Immutable. */
final class Claims {

  private static final String EMAIL = "email";
  private static final int PRINCIPAL_LENGTH_MAX = 200;

  /** Invisible characters, with which two names would look the same. */
  private static final Pattern INVISIBLE =
      Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]|^\\p{Zs}|\\p{Zs}$");

  private final Map<String, Object> values;
  private final boolean isEmailUnverified;

  Claims(Map<String, Object> values) {
    this(values, isMarkedUnverified(values));
  }

  private Claims(Map<String, Object> values, boolean isEmailUnverified) {
    this.values = new HashMap<>(values);
    this.isEmailUnverified = isEmailUnverified;
  }

  /** Some providers send the boolean as a string. */
  private static boolean isMarkedUnverified(Map<String, Object> values) {
    Object verified = values.get("email_verified");
    return verified != null && !verified.toString().equalsIgnoreCase("true");
  }

  /** These claims, with missing ones taken from {@code others}. */
  Claims orElse(Claims others) {
    Map<String, Object> all = new HashMap<>(others.values);
    values.forEach((name, value) -> {
      if (value != null) {
        all.put(name, value);
      }
    });
    return new Claims(all, isEmailUnverified || others.isEmailUnverified);
  }

  boolean has(String claim) {
    return find(values, claim).isPresent();
  }

  /** Whether Entra ID has replaced a list of groups that is too long by a reference to its API. */
  boolean isOverage(String claim) {
    return !has(claim) && (has("_claim_names." + claim) || has("hasgroups"));
  }

  /** The value if it is a string, the strings in it if it is a list. */
  Set<String> strings(String claim) {
    if (isUnverified(claim)) {
      return Set.of();
    }
    Object value = find(values, claim).orElse(List.of());
    Collection<?> items = value instanceof Collection<?> list ? list : List.of(value);
    return items.stream()
        .filter(String.class::isInstance)
        .map(String.class::cast)
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * The user's principal name. Machine principals have the form KIND:NAME, so a user name with a
   * colon gets its own prefix.
   */
  String principal(String claim) throws LoginException {
    if (isUnverified(claim)) {
      throw new LoginException(Kind.DENIED, "claim email: marked as not verified");
    }
    Set<String> names = strings(claim);
    if (names.size() != 1) {
      throw new LoginException(
          Kind.DENIED, "claim " + claim + ": " + names.size() + " names (expected: 1)");
    }
    String name = names.iterator().next();
    boolean hasColon = Normalizer.normalize(name, Normalizer.Form.NFKC).contains(":");
    String principal = hasColon ? "person:" + name : name;
    if (name.isEmpty()
        || principal.length() > PRINCIPAL_LENGTH_MAX
        || INVISIBLE.matcher(name).find()) {
      throw new LoginException(
          Kind.DENIED,
          "claim "
              + claim
              + ": no name (expected: 1 to "
              + PRINCIPAL_LENGTH_MAX
              + " visible characters)");
    }
    return principal;
  }

  private boolean isUnverified(String claim) {
    return isEmailUnverified && claim.equals(EMAIL);
  }

  /** A dot either selects a nested field or is part of a name, as in https://example.com/groups. */
  private static Optional<Object> find(Map<?, ?> object, String path) {
    Optional<Object> found = Optional.ofNullable(object.get(path));
    int dot = path.indexOf('.');
    while (found.isEmpty() && dot >= 0) {
      if (object.get(path.substring(0, dot)) instanceof Map<?, ?> inner) {
        found = find(inner, path.substring(dot + 1));
      }
      dot = path.indexOf('.', dot + 1);
    }
    return found;
  }
}
