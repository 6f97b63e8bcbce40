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
 * The HTTP headers that repeat fields of the request body, so that proxies can route on them. Since
 * MCP version 2026-07-28 they are required and must match the body. Immutable.
 *
 * @param headerValues returns all values of the named header
 */
record MirroredHeaders(Function<String, List<String>> headerValues) {

  private static final String VERSION = "MCP-Protocol-Version";
  private static final String ENCODED_BEGIN = "=?base64?";
  private static final String ENCODED_END = "?=";

  /** The only version that supports batches, and the default if the version header is missing. */
  private static final String BATCHING = ProtocolVersions.MCP_2025_03_26;

  private String version() {
    return headerValues.apply(VERSION).stream().findFirst().orElse(BATCHING);
  }

  boolean namesHandshakeVersion() {
    return HandshakeServer.VERSIONS.contains(version());
  }

  boolean allowsBatch() {
    return version().compareTo(BATCHING) <= 0 && namesHandshakeVersion();
  }

  /**
   * Describes a mismatch between the headers and the body, or returns empty if they match.
   *
   * @param version the version stated in the request body
   */
  Optional<String> mismatch(JSONRPCRequest request, Object version) {
    Optional<String> mismatch =
        compare(VERSION, version, UnaryOperator.identity())
            .or(() -> compare("Mcp-Method", request.method(), UnaryOperator.identity()));
    // This server offers only tools, so no other method needs the name header.
    return request.method().equals(McpSchema.METHOD_TOOLS_CALL)
            && request.params() instanceof Map<?, ?> params
            && params.get("name") instanceof String name
        ? mismatch.or(() -> compare("Mcp-Name", name, MirroredHeaders::decoded))
        : mismatch;
  }

  private Optional<String> compare(String header, Object inBody, UnaryOperator<String> decoding) {
    List<String> values = headerValues.apply(header);
    return values.size() == 1 && decoding.apply(values.getFirst()).equals(inBody)
        ? Optional.empty()
        : Optional.of(
            "%s: %s (expected: %s, as in the body)"
                .formatted(
                    header, values.isEmpty() ? "missing" : String.join(", ", values), inBody));
  }

  /** Decodes a Base64 header value. Plain and malformed values are returned unchanged. */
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
