package io.heliograph.gateway.api;

import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.heliograph.query.call.ApiErrors;
import io.netty.util.AsciiString;
import java.util.Arrays;
import java.util.List;

/**
 * The ETags in a header, which are quoted document versions. Immutable.
 *
 * @param header the header name
 * @param tags the tags without quotes; {@code *} for any
 */
record EntityTags(String header, List<String> tags) {

  private static final String ANY = "*";

  /** Accepts weak tags, because a proxy weakens the tag of a response that it compresses. */
  static EntityTags of(ServiceRequestContext context, AsciiString header) {
    String value = context.request().headers().get(header, "");
    return new EntityTags(
        header.toString(),
        Arrays.stream(value.split(","))
            .map(String::strip)
            .filter(tag -> !tag.isEmpty())
            .map(tag -> tag.replaceFirst("^W/", "").replace("\"", ""))
            .toList());
  }

  static String tag(long version) {
    return "\"" + Long.toUnsignedString(version) + "\"";
  }

  boolean has(long version) {
    return tags.contains(ANY) || tags.contains(Long.toUnsignedString(version));
  }

  /**
   * Returns the version that a conditional request is based on.
   *
   * @param mayBeNew whether the request may create a document, which gives version 0
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if the request names no version
   */
  static long baseVersion(ServiceRequestContext context, boolean mayBeNew) {
    EntityTags ifMatch = of(context, HttpHeaderNames.IF_MATCH);
    EntityTags ifNoneMatch = of(context, HttpHeaderNames.IF_NONE_MATCH);
    if (mayBeNew && ifMatch.tags.isEmpty() && ifNoneMatch.tags.equals(List.of(ANY))) {
      return 0;
    }
    try {
      if (ifMatch.tags.size() == 1) {
        return Long.parseUnsignedLong(ifMatch.tags.getFirst());
      }
    } catch (NumberFormatException e) {
      // Reported below.
    }
    throw ApiErrors.invalid(
        ifMatch.header,
        "'"
            + String.join(", ", ifMatch.tags)
            + "' (expected: the ETag of the version to update"
            + (mayBeNew ? ", or If-None-Match: * for a new document)" : ")"));
  }
}
