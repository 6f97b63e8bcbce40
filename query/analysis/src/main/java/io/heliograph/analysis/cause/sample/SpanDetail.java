package io.heliograph.analysis.cause.sample;

/**
 * The texts of a span that evidence compares and quotes. Those that it lacks are empty.
 *
 * @param statement the normalized query of a database call
 * @param statusCode the error code of a failed or refused request's response: an HTTP status such
 *     as {@code 429}, or the name of an RPC status such as {@code UNAVAILABLE}
 * @param message the first line of the status message of a failed span, of its exception, and of
 *     the exception's innermost cause
 */
public record SpanDetail(String statement, String statusCode, String message) {

  static final SpanDetail NONE = new SpanDetail("", "", "");
}
