package io.heliograph.analysis.errors.fingerprint;

import org.jspecify.annotations.Nullable;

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
 * @param earlier the reading for {@link Fingerprint#version2Id}; null if that is the same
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
    @Nullable Earlier earlier,
    long hash) {

  /**
   * The parts of an exception that earlier rules read differently. Links and statuses have the IDs
   * that follow from them.
   */
  public record Earlier(String type, String message, String words, long stackHash) {}

  /** The hash of a stack trace that has no frame in a known syntax. */
  public static final long NO_STACK = 0;

  public ParsedException(
      String type,
      String message,
      String wrapperType,
      String words,
      String customKey,
      long stackHash,
      Fingerprint former,
      @Nullable Earlier earlier) {
    long textHash = Fingerprint.hash(String.join("\n", type, words, customKey, former.id()));
    long earlierHash =
        earlier == null
            ? 0
            : Fingerprint.hash(earlier.type + '\n' + earlier.words + '\n' + earlier.stackHash);
    this(
        type,
        message,
        wrapperType,
        words,
        customKey,
        stackHash,
        former,
        earlier,
        textHash ^ stackHash ^ earlierHash);
  }

  public ParsedException withEarlier(Earlier reading) {
    return new ParsedException(
        type, message, wrapperType, words, customKey, stackHash, former, reading);
  }

  /** The exception as it is read for {@link Fingerprint#version2Id}. */
  public ParsedException asEarlier() {
    return earlier == null
        ? this
        : new ParsedException(
            earlier.type,
            earlier.message,
            wrapperType,
            earlier.words,
            customKey,
            earlier.stackHash,
            former,
            null);
  }

  public ParsedException withMessage(String text) {
    Earlier reading =
        earlier == null ? null : new Earlier(earlier.type, text, earlier.words, earlier.stackHash);
    return new ParsedException(
        type, text, wrapperType, words, customKey, stackHash, former, reading);
  }

  public ParsedException withCustomKey(String key) {
    return key.isBlank()
        ? this
        : new ParsedException(
            type, message, wrapperType, words, shortKey(key), stackHash, former, earlier);
  }

  /**
   * The text that all recordings of one exception share. Some SDKs omit the type's package, and
   * some recordings of a Rust error omit its sources.
   */
  public String content() {
    if (earlier != null) {
      return asEarlier().content();
    }
    return GoError.isType(type)
        ? GoError.lastSegment(message)
        : Heading.simple(type) + '\n' + message;
  }

  /** A short custom key that gives the same group as {@code key}. */
  public static String shortKey(String key) {
    return key.isBlank() ? "" : Fingerprint.bounded(key);
  }
}
