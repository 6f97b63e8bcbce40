package io.heliograph.wire.trace;

/**
 * Whether work enters a service with a span. Such a span is a <i>request</i>. This is the one
 * definition for rollups, span metrics and root causes; {@link SpanEntries} applies it to spans.
 *
 * <p>The kind of most spans is right: server and consumer spans are requests, and others are not.
 * The constants name the exceptions, so data of releases that knew only kinds reads as {@link
 * #BY_KIND}. Rollups store the constants by position.
 */
public enum SpanEntry {
  /** A request if it is a server or consumer span. */
  BY_KIND,
  /** An internal span with a remote parent, such as a request in Rust's {@code tracing}. */
  REQUEST,
  /** A request that neither its kind nor its flags reveal, but its parent does. */
  REQUEST_BY_PARENT,
  /** A span whose work another span of the service counts. */
  NESTED,
  /** The same, but the span would count if its parent were stored apart from it. */
  NESTED_BY_PARENT,
  /**
   * Probably a part of another request, so it counts only if its service has none besides probes
   * and messages. Examples are a server span with a local parent, and the server span of a proxy.
   */
  FALLBACK,
  /** An internal span without flags whose parent is missing. It is a request or a step. */
  UNKNOWN;

  /** The label of span metrics whose kind does not show whether they count requests. */
  public static final String ROLE_LABEL = "span_role";

  /** Its value for requests that are neither server nor consumer spans. */
  public static final String REQUEST_ROLE = "request";

  /** Its value for spans whose work others count, and for empty polls. */
  public static final String NESTED_ROLE = "nested";

  /** OTLP span kinds. */
  static final int SERVER = 2;

  static final int CLIENT = 3;
  static final int PRODUCER = 4;
  static final int CONSUMER = 5;

  /** OTLP span flags: whether the SDK knows where the parent is, and whether it is remote. */
  private static final int HAS_IS_REMOTE = 0x100;

  private static final int IS_REMOTE = 0x200;

  /** Whether the flags say that the parent is in another process. */
  public static boolean hasRemoteParent(int flags) {
    return (flags & (HAS_IS_REMOTE | IS_REMOTE)) == (HAS_IS_REMOTE | IS_REMOTE);
  }

  /** Whether the flags say that the parent, if there is one, is in the same process. */
  public static boolean hasLocalParent(int flags) {
    return (flags & (HAS_IS_REMOTE | IS_REMOTE)) == HAS_IS_REMOTE;
  }

  /** Whether an OTLP span kind is server or consumer. */
  public static boolean isIncoming(int kind) {
    return kind == SERVER || kind == CONSUMER;
  }

  /** Whether an OTLP span kind is client or producer. */
  public static boolean isOutgoing(int kind) {
    return kind == CLIENT || kind == PRODUCER;
  }

  /** Whether a span of this kind is a request, whatever other spans its service has. */
  public boolean isRequest(int kind) {
    return showsEntry() || (this == BY_KIND && isIncoming(kind));
  }

  /**
   * Whether it shows that work enters at the span's operation. That operation's root spans and
   * uncertain spans are then requests too.
   */
  public boolean showsEntry() {
    return this == REQUEST || this == REQUEST_BY_PARENT;
  }

  public boolean isNested() {
    return this == NESTED || this == NESTED_BY_PARENT;
  }
}
