package io.heliograph.cli.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.modelcontextprotocol.modern.JsonRpc.JSONRPCRequest;
import io.modelcontextprotocol.modern.McpSchema;
import io.modelcontextprotocol.spec.ProtocolVersions;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The headers of HTTP that repeat what a request says, for proxies to route by. Since 2026-07-28
 * they must be there and agree with it. Immutable.
 *
 * @param given all values of a header by its name
 */
record MirroredHeaders(Function<String, List<String>> given) {

  private static final String VERSION = "MCP-Protocol-Version";
  private static final String ENCODED_BEGIN = "=?base64?";
  private static final String ENCODED_END = "?=";

  /** The one version that had batches; a request without the header is taken for one of it. */
  private static final String BATCHING = ProtocolVersions.MCP_2025_03_26;

  private String version() {
    return given.apply(VERSION).stream().findFirst().orElse(BATCHING);
  }

  boolean namesHandshakeVersion() {
    return HandshakeServer.VERSIONS.contains(version());
  }

  boolean allowsBatch() {
    return version().compareTo(BATCHING) <= 0 && namesHandshakeVersion();
  }

  /**
   * The problem with the headers; empty if there is none.
   *
   * @param version that the request names
   */
  Optional<String> mismatch(JSONRPCRequest request, Object version) {
    Optional<String> mismatch =
        compare(VERSION, version, UnaryOperator.identity())
            .or(() -> compare("Mcp-Method", request.method(), UnaryOperator.identity()));
    // Tools are all that has names here.
    return request.method().equals(McpSchema.METHOD_TOOLS_CALL)
            && request.params() instanceof Map<?, ?> params
            && params.get("name") instanceof String name
        ? mismatch.or(() -> compare("Mcp-Name", name, MirroredHeaders::decoded))
        : mismatch;
  }

  private Optional<String> compare(String header, Object inBody, UnaryOperator<String> decoding) {
    List<String> values = given.apply(header);
    return values.size() == 1 && decoding.apply(values.getFirst()).equals(inBody)
        ? Optional.empty()
        : Optional.of(
            "%s: %s (expected: %s, as in the body)"
                .formatted(
                    header, values.isEmpty() ? "missing" : String.join(", ", values), inBody));
  }

  /** A value that is no base64 stays as it is, and so matches no tool's name. */
  private static String decoded(String value) {
    int end = value.length() - ENCODED_END.length();
    if (!value.startsWith(ENCODED_BEGIN)
        || !value.endsWith(ENCODED_END)
        || end < ENCODED_BEGIN.length()) {
      return value;
    }
    try {
      return new String(
          Base64.getDecoder().decode(value.substring(ENCODED_BEGIN.length(), end)), UTF_8);
    } catch (IllegalArgumentException e) {
      return value;
    }
  }
}
