package io.heliograph.analysis.errors.fingerprint;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import java.util.HexFormat;
import java.util.List;

/**
 * The group of an exception. Only the ID is the same for all exceptions of a group. Immutable.
 *
 * <p>Users' links and statuses name a group by its ID, and outlive changes of the rules. So a
 * fingerprint also has the IDs that the exception had before each change.
 *
 * @param id 16 hexadecimal digits
 * @param type the type of the root cause
 * @param frames the frames that identify the group, the most specific first
 * @param isThrowSite whether the frames show where the application threw the exception. Those of a
 *     Go error show where it was recorded
 * @param trail the innermost frames that may be the application's, from the throw outwards
 * @param isCustom whether {@link Fingerprinter#ATTRIBUTE} decided the group
 * @param formerId the ID under the rules of {@link FormerGrouping}
 * @param version1Id the ID under rules that are like those of {@code version2Id}, but split wrapped
 *     Go errors and ignore more frames as generated
 * @param cause the {@linkplain GoError#cause cause} of a Go error, or the words of a {@link
 *     RustError}; otherwise empty
 * @param version2Id the ID under rules that demangle no names, and use an exception's {@link
 *     ParsedException#earlier} reading
 */
public record Fingerprint(
    String id,
    String type,
    List<String> frames,
    boolean isThrowSite,
    List<String> trail,
    boolean isCustom,
    String formerId,
    String version1Id,
    String cause,
    String version2Id) {

  private static final int TEXT_LENGTH_MAX = 200;

  /** A fingerprint under the rules of {@link FormerGrouping}. */
  public static Fingerprint former(
      String id, String type, List<String> frames, boolean isThrowSite) {
    return new Fingerprint(id, type, frames, isThrowSite, List.of(), false, "", "", "", "");
  }

  /**
   * @param discriminator separates groups that have the same type and frames; may be empty
   */
  static String id(String type, List<String> frames, String discriminator) {
    return hexHash(type + "\n" + String.join("\n", frames) + "\n\n" + discriminator);
  }

  /** Replaces a long text by its hash. */
  static String bounded(String text) {
    return text.length() <= TEXT_LENGTH_MAX ? text : hexHash(text);
  }

  private static String hexHash(String text) {
    return HexFormat.of().toHexDigits(hash(text));
  }

  static long hash(CharSequence text) {
    return Hashing.farmHashFingerprint64().hashString(text, UTF_8).asLong();
  }

  /** Cheap, but not the ID alone: a group can have hundreds of trails and former IDs. */
  @Override
  public int hashCode() {
    return 31 * (31 * id.hashCode() + formerId.hashCode()) + trail.hashCode();
  }

  /** The group's IDs under the earlier versions of the rules, indexed by version. */
  public List<String> earlierIds() {
    return List.of(formerId, version1Id, version2Id);
  }

  /** The number of frames by which recordings of one exception are compared. */
  public int depth() {
    return trail.size();
  }

  /**
   * Whether {@code other} may be a less complete recording of the same exception. In Python and
   * .NET a stack trace grows while the exception propagates, and in Go the message does.
   */
  public boolean covers(Fingerprint other) {
    return id.equals(other.id)
        || (!other.isCustom
            && (isCustom || (other.isThrowSite ? startsWith(other) : cause.endsWith(other.cause))));
  }

  /**
   * Whether this recording extends the frames or the cause of {@code other}, or has a custom group.
   */
  public boolean continues(Fingerprint other) {
    if (other.isCustom) {
      return false;
    }
    return other.isThrowSite
        ? type.equals(other.type) && (isCustom || depth() > other.depth()) && startsWith(other)
        : !other.cause.isEmpty()
            && cause.length() > other.cause.length()
            && cause.endsWith(other.cause);
  }

  private boolean startsWith(Fingerprint other) {
    return other.depth() <= depth() && trail.subList(0, other.depth()).equals(other.trail);
  }
}
