package io.heliograph.tracestore.red;

import io.heliograph.storage.ServiceScope;
import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import io.heliograph.storage.encoding.CorruptBytesException;
import io.heliograph.wire.trace.SpanPeer;
import java.util.Comparator;

/** A node of the service graph: a caller or a callee. Immutable. */
public record GraphNode(Type type, String name) implements Comparable<GraphNode> {

  /** An unknown callee or peer. No real peer has an empty name. */
  public static final GraphNode NONE = new GraphNode(Type.EXTERNAL, "");

  private static final Comparator<GraphNode> ORDER =
      Comparator.comparing(GraphNode::type).thenComparing(GraphNode::name);

  /** The type of a node. */
  public enum Type {
    /** A service that exports its own spans. */
    SERVICE('s'),
    DATABASE('d'),
    /** A queue or topic. */
    MESSAGING('m'),
    /** A peer known only from its callers' spans. */
    EXTERNAL('x');

    private final char code;

    Type(char code) {
      this.code = code;
    }

    public static Type of(SpanPeer.Type peer) {
      return switch (peer) {
        case DATABASE -> DATABASE;
        case MESSAGING -> MESSAGING;
        case EXTERNAL, NONE -> EXTERNAL;
      };
    }

    private static Type ofCode(int code) {
      for (Type type : values()) {
        if (type.code == code) {
          return type;
        }
      }
      throw new CorruptBytesException("unknown type of a service graph node: " + code);
    }
  }

  /** The node for one of several database systems on this host. */
  public GraphNode withSystem(String system) {
    return new GraphNode(type, name + " (" + system + ")");
  }

  public boolean isService() {
    return type == Type.SERVICE;
  }

  /** Whether the node is a service of a scope. */
  public boolean isIn(ServiceScope scope) {
    return isService() && scope.contains(name);
  }

  public void encode(ByteOutput out) {
    out.u8(type.code);
    out.string(name);
  }

  public static GraphNode decode(ByteInput in) {
    return new GraphNode(Type.ofCode(in.u8()), in.string());
  }

  @Override
  public int compareTo(GraphNode other) {
    return ORDER.compare(this, other);
  }
}
