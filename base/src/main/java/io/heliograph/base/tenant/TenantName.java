package io.heliograph.base.tenant;

import static com.google.common.base.Preconditions.checkArgument;

/**
 * Validates tenant names: the names that Loki, Mimir and Tempo allow, up to 64 characters. A
 * leading underscore marks the server's own tenants, which others can read but not write.
 */
public final class TenantName {

  /** The naming rule, for error messages. */
  public static final String RULE =
      "1 to 64 letters, digits or characters of -_.!*'(), and neither . nor ..";

  private static final int LENGTH_MAX = 64;
  private static final String SPECIAL_CHARACTERS = "-_.!*'()";

  private TenantName() {}

  /** Whether the name is valid. Called for every frame, so it does not allocate. */
  public static boolean isValid(String name) {
    int start = name.startsWith("_") ? 1 : 0;
    int length = name.length() - start;
    boolean isValid =
        length >= 1 && length <= LENGTH_MAX && !name.equals(".") && !name.equals("..");
    for (int i = start; i < name.length() && isValid; i++) {
      char c = name.charAt(i);
      isValid =
          (c >= 'a' && c <= 'z')
              || (c >= 'A' && c <= 'Z')
              || (c >= '0' && c <= '9')
              || SPECIAL_CHARACTERS.indexOf(c) >= 0;
    }
    return isValid;
  }

  /**
   * Validates a tenant name.
   *
   * @throws IllegalArgumentException if the name is invalid
   */
  public static void check(String name) {
    checkArgument(isValid(name), "tenant: %s (expected: %s)", name, RULE);
  }
}
