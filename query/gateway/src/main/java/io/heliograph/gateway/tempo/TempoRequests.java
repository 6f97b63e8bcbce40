package io.heliograph.gateway.tempo;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.grpc.Status;
import io.heliograph.gateway.tempo.tempopb.QueryInstantRequest;
import io.heliograph.gateway.tempo.tempopb.QueryRangeRequest;
import io.heliograph.gateway.tempo.tempopb.SearchRequest;
import io.heliograph.gateway.tempo.tempopb.SearchTagValuesRequest;
import io.heliograph.gateway.tempo.tempopb.SearchTagsRequest;
import io.heliograph.query.call.ApiErrors;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Converts HTTP parameters to the equivalent gRPC requests. */
final class TempoRequests {

  private static final int SPANS_PER_SET = 3;

  /** The default range of a metrics query. */
  private static final long SINCE_NANOS = Duration.ofHours(1).toNanos();

  /** A key, and a value that may be in quotes. */
  private static final Pattern TAG =
      Pattern.compile("([^\\s=]+)(?:=(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(\\S*)))?");

  private static final Pattern ENCODED = Pattern.compile("(?:[^%]++|%[0-9a-fA-F]{2})*+");

  private TempoRequests() {}

  static SearchRequest search(TempoParameters parameters) {
    String query = parameters.text("q");
    String tags = parameters.text("tags");
    if (!query.isEmpty() && !tags.isEmpty()) {
      throw ApiErrors.invalid("tags", "cannot be combined with q");
    }
    return SearchRequest.newBuilder()
        .setQuery(query)
        .putAllTags(logfmt(tags))
        .setMinDurationMs(millis(parameters, "minDuration"))
        .setMaxDurationMs(millis(parameters, "maxDuration"))
        .setLimit(parameters.count("limit").orElse(0))
        .setSpansPerSpanSet(parameters.count("spss").orElse(SPANS_PER_SET))
        .setStart(parameters.count("start").orElse(0))
        .setEnd(parameters.count("end").orElse(0))
        .build();
  }

  private static int millis(TempoParameters parameters, String name) {
    long millis = NANOSECONDS.toMillis(parameters.duration(name).orElse(0L));
    return Math.clamp(millis, 0, Integer.MAX_VALUE);
  }

  /** Tags in logfmt, such as {@code service.name=cart http.url="a b"}. */
  private static Map<String, String> logfmt(String text) {
    Map<String, String> tags = new LinkedHashMap<>();
    TAG.matcher(text)
        .results()
        .forEach(tag -> {
          if (tags.put(tag.group(1), value(tag)) != null) {
            throw ApiErrors.invalid("tags", "'" + tag.group(1) + "' twice (expected: once)");
          }
        });
    return tags;
  }

  private static String value(MatchResult tag) {
    if (tag.group(2) != null) {
      return tag.group(2).replaceAll("\\\\(.)", "$1");
    }
    return tag.group(3) == null ? "" : tag.group(3);
  }

  static SearchTagsRequest tags(TempoParameters parameters) {
    return SearchTagsRequest.newBuilder()
        .setScope(parameters.text("scope"))
        .setQuery(parameters.text("q"))
        .setStart(parameters.count("start").orElse(0))
        .setEnd(parameters.count("end").orElse(0))
        .setMaxTagsPerScope(parameters.count("limit").orElse(0))
        .build();
  }

  static SearchTagValuesRequest tagValues(TempoParameters parameters) {
    String rest = parameters.inPath("rest");
    String tag = parameters.inPath("tag") + rest.replaceFirst("/values$", "");
    if (tag.equals(rest)) {
      throw Status.NOT_FOUND.withDescription("path must end with /TAG/values").asRuntimeException();
    }
    return SearchTagValuesRequest.newBuilder()
        .setTagName(decoded(tag))
        .setQuery(parameters.text("q"))
        .setStart(parameters.count("start").orElse(0))
        .setEnd(parameters.count("end").orElse(0))
        .setMaxTagValues(parameters.count("limit").orElse(0))
        .build();
  }

  /** Grafana URL-encodes tag names twice. */
  private static String decoded(String tag) {
    return ENCODED.matcher(tag).matches()
        ? URLDecoder.decode(tag.replace("+", "%2B"), StandardCharsets.UTF_8)
        : tag;
  }

  /**
   * @param now the default end of the range
   */
  static QueryRangeRequest rangeQuery(TempoParameters parameters, Instant now) {
    long end = parameters.time("end").orElse(nanos(now));
    long since = parameters.duration("since").orElse(SINCE_NANOS);
    return QueryRangeRequest.newBuilder()
        .setQuery(parameters.text("q").isEmpty() ? parameters.text("query") : parameters.text("q"))
        .setStart(parameters.time("start").orElse(Math.min(end, nanos(now)) - since))
        .setEnd(end)
        .setStep(parameters.duration("step").orElse(0L))
        .setExemplars(parameters.count("exemplars").orElse(0))
        .build();
  }

  /** Converts the parameters of an instant query. */
  static QueryInstantRequest instantQuery(TempoParameters parameters, Instant now) {
    QueryRangeRequest range = rangeQuery(parameters, now);
    return QueryInstantRequest.newBuilder()
        .setQuery(range.getQuery())
        .setStart(range.getStart())
        .setEnd(range.getEnd())
        .build();
  }

  private static long nanos(Instant time) {
    return MILLISECONDS.toNanos(time.toEpochMilli());
  }
}
