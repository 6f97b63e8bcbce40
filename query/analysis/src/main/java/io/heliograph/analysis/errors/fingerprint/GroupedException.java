package io.heliograph.analysis.errors.fingerprint;

/**
 * An exception and its group. Immutable.
 *
 * @param message the first line of the root cause's message
 * @param wrapperType the recorded type if it differs from the root cause's; otherwise empty
 * @param stackHash a hash of all frames of the exception and its causes, or {@link #NO_STACK}
 * @param headingHash a hash of the root cause's type and the constant words of its message.
 *     Exceptions with the same two hashes have the same group, in every process
 */
public record GroupedException(
    Fingerprint fingerprint, String message, String wrapperType, long stackHash, long headingHash) {

  /** The hash of a stack trace that has no frame in a known syntax. */
  public static final long NO_STACK = 0;
}
