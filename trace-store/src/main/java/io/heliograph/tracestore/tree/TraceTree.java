package io.heliograph.tracestore.tree;

import java.util.Arrays;

/**
 * A trace's spans in pre-order, with children sorted by start and then span ID.
 *
 * <p>Every span has a row. Spans whose parent is missing become children of a placeholder, one per
 * missing parent. In a cycle, the earliest span becomes a root. {@link SpanParents} resolves
 * parents when several spans share an ID. Immutable once built.
 */
public final class TraceTree {

  /*
   * Nodes are the table's spans, with the same numbers, followed by the placeholders. Each node has
   * three links: parent, first child and next sibling. Sorting the spans by (start, ID) finds the
   * earliest of several with the same ID. A sort of all nodes, the same sort if there are no
   * placeholders, fills the child lists from their ends. Traversal needs no stack, because every
   * node links to its parent and next sibling. It accesses memory randomly, and a million spans fit
   * in no cache, so it reads only a node's two links, which are adjacent.
   */

  private static final int NONE = -1;

  private final SpanTable spans;
  private final Placeholders placeholders;
  private final int[] parents;

  /** Each node's first child and next sibling, interleaved. */
  private final int[] links;

  private final short[] flags;
  private final int[] rows;
  private final int[] depths;
  private final boolean hasRepeatedIds;
  private int firstRoot = NONE;
  private int depthMax;

  private TraceTree(
      SpanTable spans,
      boolean hasRepeatedIds,
      Placeholders placeholders,
      int[] parents,
      short[] flags) {
    this.spans = spans;
    this.hasRepeatedIds = hasRepeatedIds;
    this.placeholders = placeholders;
    this.parents = parents;
    this.flags = flags;
    this.links = filled(Math.multiplyExact(2, parents.length));
    this.rows = new int[parents.length];
    this.depths = new int[parents.length];
  }

  /** Memory per span in bytes, excluding its row in the table. */
  public static int spanBytes() {
    return 32;
  }

  public static TraceTree of(SpanTable spans) {
    int[] byStart = NodeOrder.of(spans.size(), spans::start, spans::spanId);
    SpanIndex earliest = spans.emptyIndex();
    boolean hasRepeatedIds = earliest.putAll(byStart) < spans.size();
    int[] named = spans.parents(earliest);
    if (hasRepeatedIds) {
      SpanParents.placeShared(spans.family(byStart), named);
    }
    Placeholders placeholders = new Placeholders();
    int[] parents = withPlaceholders(spans, named, placeholders);
    short[] flags = new short[parents.length];
    CycleCut.cut(parents, byStart, flags);
    TraceTree tree = new TraceTree(spans, hasRepeatedIds, placeholders, parents, flags);
    tree.linkChildren(placeholders.size() == 0 ? byStart : tree.nodesByStart());
    tree.walk();
    tree.setTreeFlags();
    return tree;
  }

  /**
   * Returns the parent of each node, adding placeholders for missing parents.
   *
   * @param parents each span's parent; modified in place
   */
  private static int[] withPlaceholders(SpanTable spans, int[] parents, Placeholders placeholders) {
    for (int span = 0; span < parents.length; span++) {
      long missing = parents[span] == NONE ? spans.parentSpanId(span) : 0;
      if (missing != 0) {
        parents[span] =
            spans.size() + placeholders.include(missing, spans.start(span), spans.end(span));
      }
    }
    int[] all = Arrays.copyOf(parents, Math.addExact(spans.size(), placeholders.size()));
    Arrays.fill(all, spans.size(), all.length, NONE);
    return all;
  }

  private static int[] filled(int size) {
    int[] nodes = new int[size];
    Arrays.fill(nodes, NONE);
    return nodes;
  }

  private int[] nodesByStart() {
    return NodeOrder.of(parents.length, this::start, this::spanId);
  }

  private void linkChildren(int[] order) {
    for (int i = order.length - 1; i >= 0; i--) {
      int node = order[i];
      int parent = parents[node];
      if (parent == NONE) {
        links[2 * node + 1] = firstRoot;
        firstRoot = node;
      } else {
        links[2 * node + 1] = links[2 * parent];
        links[2 * parent] = node;
      }
    }
  }

  private void walk() {
    int row = 0;
    int depth = 0;
    int node = firstRoot;
    while (node != NONE) {
      rows[row] = node;
      depths[row] = depth;
      row++;
      depthMax = Math.max(depthMax, depth);
      int child = links[2 * node];
      if (child != NONE) {
        node = child;
        depth++;
      } else {
        while (node != NONE && links[2 * node + 1] == NONE) {
          node = parents[node];
          depth--;
        }
        node = node == NONE ? NONE : links[2 * node + 1];
      }
    }
    assert row == rows.length : "rows: " + row + " (expected: " + rows.length + ")";
  }

  private void setTreeFlags() {
    for (int node = 0; node < flags.length; node++) {
      flags[node] |= (short) treeFlags(node);
    }
  }

  private int treeFlags(int node) {
    if (isPlaceholder(node)) {
      return SpanFlags.PLACEHOLDER;
    }
    int own = spans.flags(node);
    int parent = parents[node];
    if (parent == NONE) {
      return own;
    }
    if (isPlaceholder(parent)) {
      return own | SpanFlags.PARENT_MISSING;
    }
    return own
        | (spans.start(node) < spans.start(parent) ? SpanFlags.STARTS_BEFORE_PARENT : 0)
        | (spans.end(node) > spans.end(parent) ? SpanFlags.ENDS_AFTER_PARENT : 0);
  }

  /** The spans as they were given. */
  SpanTable spans() {
    return spans;
  }

  /** Whether several spans have the same ID. */
  public boolean hasRepeatedIds() {
    return hasRepeatedIds;
  }

  /** Spans of the tree, without placeholders. */
  public int spanCount() {
    return spans.size();
  }

  /** Number of spans plus placeholders. */
  public int rowCount() {
    return rows.length;
  }

  int placeholderCount() {
    return placeholders.size();
  }

  /** Depth of the deepest row; roots have 0. */
  int depthMax() {
    return depthMax;
  }

  /** Returns the number of ancestors of a row's node. */
  public int depth(int row) {
    return depths[row];
  }

  /** The node of a row, for the methods below: a number less than {@link #rowCount}. */
  public int node(int row) {
    return rows[row];
  }

  /** Returns the node's parent, or {@link SpanParents#ABSENT} for roots. */
  public int parent(int node) {
    return parents[node];
  }

  /** Whether the node is a placeholder for a missing parent. */
  public boolean isPlaceholder(int node) {
    return node >= spans.size();
  }

  /** The node's {@link SpanFlags}. */
  public int flags(int node) {
    return flags[node] & 0xFFFF;
  }

  public long spanId(int node) {
    return isPlaceholder(node) ? placeholders.spanId(node - spans.size()) : spans.spanId(node);
  }

  /** Unix nanoseconds. For a placeholder, the earliest start of its children. */
  public long start(int node) {
    return isPlaceholder(node) ? placeholders.start(node - spans.size()) : spans.start(node);
  }

  /** Unix nanoseconds, not before the start. For a placeholder, the latest end of its children. */
  public long end(int node) {
    return isPlaceholder(node) ? placeholders.end(node - spans.size()) : spans.end(node);
  }

  /** Nanoseconds, at least 0. */
  public long duration(int node) {
    return isPlaceholder(node) ? end(node) - start(node) : spans.duration(node);
  }

  /** The number of a span's operation name. */
  public int name(int span) {
    return spans.name(span);
  }

  /** The number of a span's service. */
  public int service(int span) {
    return spans.service(span);
  }

  /**
   * Returns the rows sorted by descending end time. Ties go to the earlier start, then to the
   * earlier row.
   */
  public int[] rowsByEnd() {
    return NodeOrder.of(rows.length, row -> -end(rows[row]), row -> start(rows[row]));
  }

  /** The self time of each node in nanoseconds. */
  public long[] selfTimes() {
    return SelfTimes.of(rows, parents, this::start, this::end);
  }
}
