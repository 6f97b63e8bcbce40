package io.heliograph.cli.mcp;

import io.heliograph.cli.tool.Toolbox;
import io.modelcontextprotocol.common.McpTransportContext;
import io.modelcontextprotocol.json.McpJsonDefaults;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.modern.JsonRpc;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCNotification;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCRequest;
import io.modelcontextprotocol.modern.McpSchema;
import io.modelcontextprotocol.modern.McpSchema.ErrorCodes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles MCP messages. Thread-safe.
 *
 * <p>The protocol has two generations. In versions up to 2025, a client starts with a handshake.
 * Since version 2026-07-28, each request states its version. No request depends on an earlier one,
 * so a connection may mix the generations, and both transports support both.
 */
final class McpDispatcher {

  private static final String VERSION = "io.modelcontextprotocol/protocolVersion";
  private static final String INITIALIZE = "initialize";
  private static final String CANCELLED = "notifications/cancelled";
  private static final String CALLER = "caller";
  private static final int BATCH_MAX = 100;

  private final McpJsonMapper json = McpJsonDefaults.getMapper();
  private final Toolbox toolbox;
  private final HandshakeServer handshakeServer;
  private final VersionedServer versionedServer;

  /**
   * The sender of a message.
   *
   * @param tools supplies tools that act on behalf of the caller; invoked when a tool call starts
   * @param open the in-flight requests that the caller may cancel
   * @param headers the HTTP headers; empty if the transport has none
   */
  record Caller(
      Supplier<Toolbox> tools, InFlightRequests open, Optional<MirroredHeaders> headers) {}

  McpDispatcher(Toolbox toolbox) {
    this.toolbox = toolbox;
    this.handshakeServer = new HandshakeServer(toolbox.tools(), McpDispatcher::toolbox);
    this.versionedServer = new VersionedServer(toolbox.tools(), McpDispatcher::toolbox);
  }

  /** Returns a caller that uses this process's own credential. */
  Caller ownCaller() {
    return new Caller(() -> toolbox, new InFlightRequests(), Optional.empty());
  }

  /**
   * Accepts a message or a batch. Must be called in arrival order, so that a cancellation finds its
   * request.
   *
   * @return a task that computes the reply on any thread; its result is empty for notifications and
   *     cancelled requests
   */
  Supplier<Optional<Reply>> take(String text, Caller caller) {
    if (!text.stripLeading().startsWith("[")) {
      return take(text, caller, false);
    }
    try {
      return takeBatch(json.readValue(text, List.class), caller);
    } catch (IOException e) {
      return McpDispatcher::unreadable;
    }
  }

  private Supplier<Optional<Reply>> takeBatch(List<?> messages, Caller caller) throws IOException {
    if (!caller.headers().map(MirroredHeaders::allowsBatch).orElse(true)) {
      return invalid(
          null, "batches require protocol version 2025-03-26; send one message at a time");
    }
    if (messages.isEmpty() || messages.size() > BATCH_MAX) {
      return invalid(
          null, "batch: " + messages.size() + " messages (expected: 1 to " + BATCH_MAX + ")");
    }
    List<Supplier<Optional<Reply>>> parts = new ArrayList<>();
    for (Object message : messages) {
      parts.add(take(json.writeValueAsString(message), caller, true));
    }
    return () -> {
      List<Object> responses =
          parts.stream().flatMap(part -> part.get().stream()).map(Reply::message).toList();
      return responses.isEmpty() ? Optional.empty() : Optional.of(new Reply(Reply.OK, responses));
    };
  }

  private Supplier<Optional<Reply>> take(String text, Caller caller, boolean isInBatch) {
    JsonRpc.JSONRPCMessage message;
    try {
      message = JsonRpc.deserializeMessage(json, text);
    } catch (JsonRpc.InvalidMessageException e) {
      return invalid(e.id(), "invalid JSON-RPC message (expected: a request or a notification)");
    } catch (IOException | IllegalArgumentException e) {
      return McpDispatcher::unreadable;
    }
    if (message instanceof JSONRPCRequest request) {
      return isInBatch && (isVersioned(request, caller) || request.method().equals(INITIALIZE))
          ? invalid(
              request.id(),
              request.method() + ": not allowed in a batch; send it as a separate message")
          : caller.open().add(request.id(), () -> toResponse(request, caller));
    }
    if (message instanceof JSONRPCNotification notice && notice.method().equals(CANCELLED)) {
      member(notice.params(), "requestId").ifPresent(caller.open()::cancel);
    }
    return Optional::empty;
  }

  private Reply toResponse(JSONRPCRequest request, Caller caller) {
    McpTransportContext context = McpTransportContext.create(Map.of(CALLER, caller));
    if (!isVersioned(request, caller)) {
      return new Reply(Reply.OK, handshakeServer.handle(context, request));
    }
    // A request without a version is rejected for that reason, regardless of its headers.
    return version(request)
        .flatMap(version -> caller.headers().flatMap(sent -> sent.mismatch(request, version)))
        .map(mismatch -> Reply.error(request.id(), ErrorCodes.HEADER_MISMATCH, mismatch))
        .orElseGet(() -> Reply.of(versionedServer.handle(context, request)));
  }

  private static Toolbox toolbox(McpTransportContext context) {
    return ((Caller) context.get(CALLER)).tools().get();
  }

  private static boolean isVersioned(JSONRPCRequest request, Caller caller) {
    boolean isByHeader = !caller.headers().map(MirroredHeaders::namesHandshakeVersion).orElse(true);
    return version(request).isPresent()
        || request.method().equals(McpSchema.METHOD_SERVER_DISCOVER)
        || (isByHeader && !request.method().equals(INITIALIZE));
  }

  private static Optional<Object> version(JSONRPCRequest request) {
    return member(request.params(), "_meta").flatMap(meta -> member(meta, VERSION));
  }

  private static Optional<Object> member(@Nullable Object object, String name) {
    return object instanceof Map<?, ?> members
        ? Optional.ofNullable(members.get(name))
        : Optional.empty();
  }

  private static Supplier<Optional<Reply>> invalid(@Nullable Object id, String text) {
    return () -> Optional.of(Reply.error(id, ErrorCodes.INVALID_REQUEST, text));
  }

  private static Optional<Reply> unreadable() {
    return Optional.of(Reply.error(null, ErrorCodes.PARSE_ERROR, "message is not valid JSON"));
  }
}
