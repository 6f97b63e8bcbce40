package io.heliograph.wire.trace;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.heliograph.wire.Slice;
import io.heliograph.wire.trace.PeerKeys.Part;
import java.util.Arrays;

/**
 * The remote end of a client, producer or consumer span, derived from its attributes. This is the
 * one definition for the service graph and its metrics. Reusable; confined to one thread.
 *
 * <ul>
 *   <li>A queue is named by its destination, else by the peer service, else by its system.
 *   <li>A database is named by the peer service, else by its address, else {@code system/name}.
 *   <li>Any other peer is named by the peer service, else by its host.
 * </ul>
 *
 * <p>An address includes the port on the caller's own machine, and for a database that does not use
 * a default port. Span metrics use these names, because a series cannot be renamed. The service
 * graph refines them with {@link #readNode}.
 */
public final class SpanPeer {

  /** The kind of system that a span names. */
  public enum Type {
    /** The span names no peer. */
    NONE,
    DATABASE,
    MESSAGING,
    EXTERNAL
  }

  /** The span's part in a call. */
  public enum Role {
    NONE,
    /** The span calls its peer, or sends it a message. */
    CALLER,
    /** The span receives or processes a message. */
    CONSUMER
  }

  /** The {@link #system} of RabbitMQ's destinations. */
  public static final String RABBITMQ = "rabbitmq";

  /** The {@link #system} of a database whose span names none. */
  public static final String UNKNOWN_SYSTEM = "unknown";

  /** Ends the name of the node for all temporary destinations of a system. */
  public static final String TEMPORARY = "(temporary)";

  /** Starts the names that RabbitMQ generates for queues. */
  public static final String GENERATED_QUEUE = "amq.gen-";

  /** OTLP span kinds. */
  private static final int CLIENT = 3;

  private static final int CONSUMER = 5;

  private static final byte[] RECEIVE = "receive".getBytes(US_ASCII);
  private static final byte[] PROCESS = "process".getBytes(US_ASCII);
  private static final byte[] SETTLE = "settle".getBytes(US_ASCII);

  private static final byte[] RABBITMQ_BYTES = RABBITMQ.getBytes(US_ASCII);
  private static final byte[] UNKNOWN_SYSTEM_BYTES = UNKNOWN_SYSTEM.getBytes(US_ASCII);
  private static final byte[] TEMPORARY_BYTES = TEMPORARY.getBytes(US_ASCII);
  private static final byte[] GENERATED_QUEUE_BYTES = GENERATED_QUEUE.getBytes(US_ASCII);

  private static final int HTTP_PORT = 80;
  private static final int HTTPS_PORT = 443;

  /** The value of {@link #omittedPort} unless the name is a host without a port. */
  private static final int NOT_OMITTED = -1;

  private final Slice system = new Slice();
  private final Slice text = new Slice();
  private final Slice name = new Slice();
  private final Authority authority = new Authority();
  private byte[] composed = new byte[64];
  private int length;
  private Type type = Type.NONE;
  private Role role = Role.NONE;
  private boolean isQualified;

  /** The port that the name omits; 0 if the span has none. */
  private int omittedPort;

  /** Whether spans of an OTLP kind can have a peer. */
  public static boolean isPossible(int spanKind) {
    return spanKind >= CLIENT && spanKind <= CONSUMER;
  }

  /** Reads the peer of a span for whose kind {@link #isPossible} is true. */
  public SpanPeer read(int spanKind, PeerAttributes span) {
    length = 0;
    isQualified = false;
    omittedPort = NOT_OMITTED;
    role = spanKind == CONSUMER ? Role.CONSUMER : Role.CALLER;
    if (has(span, Part.DESTINATION) || has(span, Part.MESSAGING_SYSTEM)) {
      type = Type.MESSAGING;
      readQueue(span);
    } else if (has(span, Part.DATABASE_SYSTEM) || has(span, Part.DATABASE_NAME)) {
      type = Type.DATABASE;
      readDatabase(span);
    } else {
      type = append(span, Part.SERVICE) || appendAddress(span, false) ? Type.EXTERNAL : Type.NONE;
    }
    name.wrap(composed, 0, length);
    return this;
  }

  /**
   * Reads the peer as a node of the service graph. A queue is named by its template, temporary
   * queues share a name, and {@link #system} is set.
   */
  public SpanPeer readNode(int spanKind, PeerAttributes span) {
    var _ = read(spanKind, span);
    system.clear();
    if (type == Type.MESSAGING) {
      groupQueue(span);
    } else if (type == Type.DATABASE && omittedPort != NOT_OMITTED) {
      // One port is one server, whatever its clients call it.
      DatabaseSystem ofPort = DatabaseSystem.ofPort(omittedPort);
      if (ofPort == null && has(span, Part.DATABASE_SYSTEM)) {
        system.wrap(text);
      } else {
        byte[] known = ofPort == null ? UNKNOWN_SYSTEM_BYTES : ofPort.firstName();
        system.wrap(known, 0, known.length);
      }
    }
    return this;
  }

  private void groupQueue(PeerAttributes span) {
    boolean isRabbitMq = has(span, Part.MESSAGING_SYSTEM) && text.contentEquals(RABBITMQ_BYTES);
    // RabbitMQ's names are exchange:key:queue, without the empty parts.
    int queue = 0;
    if (isRabbitMq) {
      system.wrap(text);
      queue = length;
      while (queue > 0 && composed[queue - 1] != ':') {
        queue--;
      }
    }
    if (has(span, Part.DESTINATION_TEMPLATE)) {
      length = 0;
      append(text);
    } else if (isTrue(span, Part.TEMPORARY) || (isRabbitMq && isGenerated(queue))) {
      length = Math.max(0, queue - 1);
      if (length == 0) {
        if (append(span, Part.MESSAGING_SYSTEM)) {
          append(' ');
        }
        append(text.wrap(TEMPORARY_BYTES, 0, TEMPORARY_BYTES.length));
      }
    }
    name.wrap(composed, 0, length);
  }

  private boolean isGenerated(int queue) {
    int end = Math.min(length, queue + GENERATED_QUEUE_BYTES.length);
    return Arrays.equals(
        composed, queue, end, GENERATED_QUEUE_BYTES, 0, GENERATED_QUEUE_BYTES.length);
  }

  private static boolean isTrue(PeerAttributes span, Part part) {
    for (int remainingRanks = span.ranks() & PeerKeys.ranks(part);
        remainingRanks != 0;
        remainingRanks &= remainingRanks - 1) {
      if (span.isTrue(Integer.numberOfTrailingZeros(remainingRanks))) {
        return true;
      }
    }
    return false;
  }

  private void readQueue(PeerAttributes span) {
    var _ =
        append(span, Part.DESTINATION)
            || append(span, Part.SERVICE)
            || append(span, Part.MESSAGING_SYSTEM);
    // The conventions give receive and settle spans the kind client.
    if (has(span, Part.MESSAGING_OPERATION)) {
      if (text.contentEquals(RECEIVE) || text.contentEquals(PROCESS)) {
        role = Role.CONSUMER;
      } else if (text.contentEquals(SETTLE)) {
        role = Role.NONE;
      }
    }
  }

  private void readDatabase(PeerAttributes span) {
    if (append(span, Part.SERVICE) || appendAddress(span, true)) {
      return;
    }
    if (append(span, Part.DATABASE_SYSTEM) && has(span, Part.DATABASE_NAME)) {
      append('/');
      isQualified = true;
    }
    var _ = append(span, Part.DATABASE_NAME);
  }

  private boolean appendAddress(PeerAttributes span, boolean isDatabase) {
    boolean hasHost =
        (has(span, Part.HOST) && !authority.ofAddress(text).host().isEmpty())
            || (has(span, Part.URL) && !authority.ofUrl(text).host().isEmpty())
            || (has(span, Part.SOCKET) && !authority.ofAddress(text).host().isEmpty());
    if (!hasHost) {
      return false;
    }
    boolean isLocal = authority.isLocal();
    int port = isLocal || isDatabase ? port(span) : 0;
    if (port == 0 || (!isLocal && isDefaultPort(port))) {
      append(authority.host());
      omittedPort = port;
    } else {
      appendHostAndPort(port);
    }
    return true;
  }

  private void appendHostAndPort(int port) {
    if (authority.isIpv6()) {
      append('[');
      append(authority.host());
      append(']');
    } else {
      append(authority.host());
    }
    append(':');
    for (int unit = 10_000; unit > 0; unit /= 10) {
      if (port >= unit) {
        append((char) ('0' + port / unit % 10));
      }
    }
  }

  private int port(PeerAttributes span) {
    int port = authority.port();
    int remainingRanks = span.ranks() & PeerKeys.ranks(Part.PORT);
    for (; port == 0 && remainingRanks != 0; remainingRanks &= remainingRanks - 1) {
      int rank = Integer.numberOfTrailingZeros(remainingRanks);
      long number =
          span.text(rank, text)
              ? Authority.port(text.array(), text.offset(), text.end())
              : span.integer(rank);
      port = Authority.isPort(number) ? (int) number : 0;
    }
    return port;
  }

  /** Instrumentations may omit a default port, so it must not make a second node. */
  private static boolean isDefaultPort(int port) {
    return port == HTTP_PORT || port == HTTPS_PORT || DatabaseSystem.ofPort(port) != null;
  }

  /** Whether the part has a non-empty string, to which {@link #text} then points. */
  private boolean has(PeerAttributes span, Part part) {
    for (int remainingRanks = span.ranks() & PeerKeys.ranks(part);
        remainingRanks != 0;
        remainingRanks &= remainingRanks - 1) {
      if (span.text(Integer.numberOfTrailingZeros(remainingRanks), text) && !text.isEmpty()) {
        return true;
      }
    }
    return false;
  }

  private boolean append(PeerAttributes span, Part part) {
    if (!has(span, part)) {
      return false;
    }
    append(text);
    return true;
  }

  private void append(Slice part) {
    reserve(part.length());
    System.arraycopy(part.array(), part.offset(), composed, length, part.length());
    length += part.length();
  }

  private void append(char ascii) {
    reserve(1);
    composed[length++] = (byte) ascii;
  }

  private void reserve(int additionalBytes) {
    if (length + additionalBytes > composed.length) {
      composed = Arrays.copyOf(composed, 2 * (length + additionalBytes));
    }
  }

  public Type type() {
    return type;
  }

  public Role role() {
    return role;
  }

  /** Whether the name was composed as {@code system/name}. Other names can contain a slash too. */
  public boolean isQualified() {
    return isQualified;
  }

  /**
   * After {@link #readNode}, the system if the name depends on it: for a database that is named by
   * a host without a port, and for RabbitMQ. Otherwise empty.
   */
  public Slice system() {
    return system;
  }

  /** The name, valid until the next read. Empty exactly if the type is {@link Type#NONE}. */
  public Slice name() {
    return name;
  }
}
