package io.heliograph.gateway.api;

import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.heliograph.query.call.ApiErrors;
import io.netty.util.AsciiString;
import java.util.Arrays;
import java.util.List;

/**
 * The entity tags in a header: versions of a document in quotes. Immutable.
 *
 * @param header its name
 * @param tags without quotes; {@code *} for any
 */
record EntityTags(String header, List<String> tags) {

  private static final String ANY = "*";

  /** Tags may be weak: a proxy weakens the tag of an answer that it compresses. */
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
   * The version that a request wants to change.
   *
   * @param mayBeNew whether it may want a new document; its version is 0
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if the request doesn't say
   */
  static long baseVersion(ServiceRequestContext context, boolean mayBeNew) {
    EntityTags changed = of(context, HttpHeaderNames.IF_MATCH);
    EntityTags unknown = of(context, HttpHeaderNames.IF_NONE_MATCH);
    if (mayBeNew && changed.tags.isEmpty() && unknown.tags.equals(List.of(ANY))) {
      return 0;
    }
    try {
      if (changed.tags.size() == 1) {
        return Long.parseUnsignedLong(changed.tags.getFirst());
      }
    } catch (NumberFormatException e) {
      // Told below.
    }
    throw ApiErrors.invalid(
        changed.header,
        "'"
            + String.join(", ", changed.tags)
            + "' (expected: the ETag of the version that is changed"
            + (mayBeNew ? ", or If-None-Match: * for a new document)" : ")"));
  }
}
