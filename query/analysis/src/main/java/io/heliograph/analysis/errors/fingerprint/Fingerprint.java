package io.heliograph.analysis.errors.fingerprint;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import java.util.HexFormat;
import java.util.List;

/**
 * The identity of an error group. Immutable.
 *
 * @param id 16 hexadecimal digits
 * @param type the type of the root cause
 * @param frames the innermost application frames, innermost first
 * @param isThrowSite whether the frames show where the exception was thrown. Those of a Go error
 *     show where it was recorded
 */
public record Fingerprint(String id, String type, List<String> frames, boolean isThrowSite) {

  /**
   * @param discriminator separates groups that have the same type and frames; may be empty
   */
  static Fingerprint of(String type, CallSite site, String discriminator) {
    String text = type + "\n" + String.join("\n", site.frames()) + "\n\n" + discriminator;

    return new Fingerprint(
        HexFormat.of().toHexDigits(hash(text)), type, site.frames(), site.isThrowSite());
  }

  static long hash(CharSequence text) {
    return Hashing.farmHashFingerprint64().hashString(text, UTF_8).asLong();
  }

  /** The type without its package, which some SDKs omit. */
  public String simpleType() {
    return simple(type);
  }

  static String simple(String type) {
    return type.substring(type.lastIndexOf('.') + 1);
  }

  /**
   * Whether the frames of {@code other} may be a shorter recording of the same exception. In Python
   * and .NET a stack trace grows while the exception propagates.
   */
  public boolean covers(Fingerprint other) {
    int shared = other.frames.size();
    return !other.isThrowSite
        || (shared <= frames.size() && frames.subList(0, shared).equals(other.frames));
  }
}
