package io.heliograph.tracestore.red;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.storage.page.Bytes;
import java.util.Comparator;

/** A node of the service graph: a caller or a callee. Immutable. */
public record GraphNode(Type type, String name) implements Comparable<GraphNode> {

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

    private final byte code;

    Type(char code) {
      this.code = (byte) code;
    }

    /** The type's code in a page. */
    public byte code() {
      return code;
    }

    private static Type of(byte code) {
      for (Type type : values()) {
        if (type.code == code) {
          return type;
        }
      }
      throw new IllegalArgumentException("type of a node: " + code + " (expected: s, d, m or x)");
    }
  }

  /** Decodes a node as stored in pages: the type's code, then the name. */
  public static GraphNode of(Bytes stored) {
    byte[] bytes = stored.toArray();
    return new GraphNode(Type.of(bytes[0]), new String(bytes, 1, bytes.length - 1, UTF_8));
  }

  @Override
  public int compareTo(GraphNode other) {
    return ORDER.compare(this, other);
  }
}
