package io.heliograph.objectstore;

/** Validates the arguments of {@link ObjectStore} for all implementations. A violation is a bug. */
public final class Keys {

  /** S3 allows 1,024 bytes per key; the remainder is reserved for the store's prefix. */
  public static final int LENGTH_MAX = 768;

  /** The maximum file name length. */
  private static final int PART_LENGTH_MAX = 255;

  /** The key syntax, for error messages. */
  public static final String FORM =
      "slash-separated parts of 1 to 255 characters from A-Za-z0-9._%=-, none beginning with a dot";

  private Keys() {}

  public static boolean isKey(String text) {
    if (text.length() > LENGTH_MAX) {
      return false;
    }
    for (String part : text.split("/", -1)) {
      if (!isPart(part)) {
        return false;
      }
    }
    return true;
  }

  /** Returns {@code key} if it is valid, and throws otherwise. */
  public static String checked(String key) {
    if (!isKey(key)) {
      throw new IllegalArgumentException(
          "invalid object key: "
              + key
              + " (expected: at most "
              + LENGTH_MAX
              + " characters, "
              + FORM
              + ")");
    }
    return key;
  }

  /** Returns {@code prefix} if a key can begin with it. */
  public static String checkedPrefix(String prefix) {
    if (!isKey(prefix) && !isKey(prefix + "a")) {
      throw new IllegalArgumentException(
          "invalid key prefix: " + prefix + " (expected: the beginning of " + FORM + ")");
    }
    return prefix;
  }

  /** Throws if the range is negative or overflows. */
  public static void checkRange(long offset, long length) {
    if (offset < 0 || length < 0 || offset + length < 0) {
      throw new IllegalArgumentException(
          "invalid range: "
              + length
              + " bytes at "
              + offset
              + " (expected: a non-negative offset and length)");
    }
  }

  static boolean isPart(String part) {
    return !part.isEmpty()
        && part.length() <= PART_LENGTH_MAX
        && part.charAt(0) != '.'
        && part.chars().allMatch(Keys::isAllowed);
  }

  private static boolean isAllowed(int c) {
    return c < 128 && (Character.isLetterOrDigit(c) || "._%=-".indexOf(c) >= 0);
  }
}
