package io.heliograph.analysis.cause.evidence;

import java.util.List;

/**
 * The most frequent way in which some spans failed. Each part is empty if they lack it.
 *
 * @param error the type and the message of the exception
 */
record SpanErrors(String statusCode, String error, String message) {

  static SpanErrors of(List<SpanNode> spans) {
    String code =
        Wording.mostFrequent(spans.stream().map(span -> span.span.detail().statusCode()))
            .orElse("");
    return new SpanErrors(
        code,
        Wording.mostFrequent(
                spans.stream().map(SpanErrors::error).filter(text -> !text.equals(code)))
            .orElse(""),
        Wording.mostFrequent(spans.stream().map(span -> span.span.detail().message())).orElse(""));
  }

  /** A status message may already have the type. */
  private static String error(SpanNode span) {
    String type = span.type().exception();
    String message = span.span.detail().message();
    String simpleType = type.substring(type.lastIndexOf('.') + 1);
    return message.isEmpty()
        ? type
        : message.contains(simpleType) ? message : simpleType + ": " + message;
  }

  /** The end of a sentence. */
  String text() {
    String code = statusCode.isEmpty() ? "" : "status " + statusCode;
    String quoted = error.isEmpty() ? "" : Wording.quoted(error);
    String separator = code.isEmpty() || quoted.isEmpty() ? "" : " and ";
    return code.isEmpty() && quoted.isEmpty()
        ? ""
        : ", most often with " + code + separator + quoted;
  }

  /** Such as " with status 429". A message says more than a server error's code. */
  String brief() {
    if (!statusCode.isEmpty() && (error.isEmpty() || statusCode.startsWith("4"))) {
      return " with status " + statusCode;
    }
    return error.isEmpty() ? "" : " with " + Wording.quoted(message.isEmpty() ? error : message);
  }
}
