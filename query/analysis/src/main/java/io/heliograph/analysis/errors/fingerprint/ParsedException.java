package io.heliograph.analysis.errors.fingerprint;

/**
 * An exception, reduced to what grouping needs besides its stack trace. Immutable.
 *
 * @param type the type of the root cause
 * @param message the start of the root cause's message, on one line
 * @param wrapperType the recorded type if it differs from the root cause's; otherwise empty
 * @param words the constant words of the whole message; see {@link MessageMask}
 * @param customKey the value of {@link Fingerprinter#ATTRIBUTE}; may be empty
 * @param stackHash a hash of all frames of the exception and its causes, or {@link #NO_STACK}
 * @param former its group under the rules of {@link FormerGrouping}
 * @param hash exceptions with the same hash have the same group under any rules, in every process
 */
public record ParsedException(
    String type,
    String message,
    String wrapperType,
    String words,
    String customKey,
    long stackHash,
    Fingerprint former,
    long hash) {

  /** The hash of a stack trace that has no frame in a known syntax. */
  public static final long NO_STACK = 0;

  public ParsedException(
      String type,
      String message,
      String wrapperType,
      String words,
      String customKey,
      long stackHash,
      Fingerprint former) {
    long textHash = Fingerprint.hash(String.join("\n", type, words, customKey, former.id()));
    this(type, message, wrapperType, words, customKey, stackHash, former, textHash ^ stackHash);
  }

  public ParsedException withCustomKey(String key) {
    return key.isBlank()
        ? this
        : new ParsedException(
            type, message, wrapperType, words, Fingerprint.bounded(key), stackHash, former);
  }

  /** The text that all recordings of one exception share. Some SDKs omit the type's package. */
  public String content() {
    return GoError.isType(type)
        ? GoError.lastSegment(message)
        : Heading.simple(type) + '\n' + message;
  }
}
