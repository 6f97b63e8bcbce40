package io.heliograph.query.trace.red;

import io.heliograph.tracestore.red.GraphNode;
import io.heliograph.wire.Slice;
import io.heliograph.wire.trace.Authority;
import io.heliograph.wire.trace.PeerKeys.Part;
import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * Builds the TraceQL condition for the spans that name a node, the inverse of {@link
 * io.heliograph.wire.trace.SpanPeer}. It may also match spans in which a higher-priority attribute
 * names another node.
 */
final class NodeConditions {

  private NodeConditions() {}

  /** Empty for a service. */
  static String of(GraphNode node) {
    String name = node.name();
    return switch (node.type()) {
      case SERVICE -> "";
      case MESSAGING -> equal(quoted(name), Part.DESTINATION, Part.SERVICE, Part.MESSAGING_SYSTEM);
      case DATABASE -> any(database(name), address(name));
      case EXTERNAL -> any(equal(quoted(name), Part.SERVICE), address(name));
    };
  }

  private static String database(String name) {
    int slash = name.indexOf('/');
    if (slash <= 0) {
      return equal(quoted(name), Part.SERVICE, Part.DATABASE_SYSTEM, Part.DATABASE_NAME);
    }
    return any(
        equal(quoted(name), Part.SERVICE, Part.DATABASE_NAME),
        all(
            equal(quoted(name.substring(0, slash)), Part.DATABASE_SYSTEM),
            equal(quoted(name.substring(slash + 1)), Part.DATABASE_NAME)));
  }

  private static String address(String name) {
    Authority authority = new Authority().ofAddress(new Slice().wrapUtf8(name));
    String host = equal(quoted(authority.host().utf8()), Part.HOST, Part.SOCKET);
    String literal = name.replaceAll("\\p{Punct}", "\\\\$0");
    return any(
        authority.port() == 0 ? host : all(host, equal("" + authority.port(), Part.PORT)),
        compare(
            "=~", quoted("([^/]*://([^/]*@)?)?" + literal + "([:/?#].*)?"), Part.URL, Part.HOST));
  }

  private static String equal(String literal, Part... parts) {
    return compare("=", literal, parts);
  }

  private static String compare(String operator, String literal, Part... parts) {
    return Arrays.stream(parts)
        .flatMap(part -> part.keys().stream())
        .map(key -> "span." + key + " " + operator + " " + literal)
        .collect(Collectors.joining(" || ", "(", ")"));
  }

  private static String any(String left, String right) {
    return "(" + left + " || " + right + ")";
  }

  private static String all(String left, String right) {
    return "(" + left + " && " + right + ")";
  }

  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
  }
}
