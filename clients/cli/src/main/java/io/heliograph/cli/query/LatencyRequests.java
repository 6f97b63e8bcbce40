package io.heliograph.cli.query;

import io.heliograph.api.v1.AnalyzeLatencyRequest;
import io.heliograph.syntax.Literals;
import java.time.Duration;
import java.util.regex.Pattern;

/** The short forms that the command for latency accepts. */
public final class LatencyRequests {

  private static final Pattern POINT = Pattern.compile("\\s*(start|end|event|first|last)\\s*\\(");

  private LatencyRequests() {}

  /**
   * Replaces span names with TraceQL, and sets the baseline. As a point, a name stands for the
   * start of the span.
   *
   * @param against how much earlier the baseline is; zero for none
   */
  public static AnalyzeLatencyRequest complete(
      AnalyzeLatencyRequest.Builder request, Duration against) {
    if (against.isPositive()) {
      request.setBaselineStartUnixNano(
          Math.max(1, request.getRange().getStartUnixNano() - against.toNanos()));
    }
    return request
        .setFrom(point(request.getFrom()))
        .setTo(point(request.getTo()))
        .setOperation(spans(request.getOperation()))
        .build();
  }

  private static String point(String text) {
    return text.isEmpty() || POINT.matcher(text).lookingAt() ? text : "start(" + spans(text) + ")";
  }

  static String spans(String text) {
    return text.isEmpty() || text.stripLeading().startsWith("{")
        ? text
        : "{ name = " + Literals.quoted(text) + " }";
  }
}
