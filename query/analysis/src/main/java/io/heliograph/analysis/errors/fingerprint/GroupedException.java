package io.heliograph.analysis.errors.fingerprint;

/**
 * An exception and its group. Immutable.
 *
 * @param message the first line of the root cause's message
 * @param wrapperType the recorded type if it differs from the root cause's; otherwise empty
 */
public record GroupedException(Fingerprint fingerprint, String message, String wrapperType) {}
