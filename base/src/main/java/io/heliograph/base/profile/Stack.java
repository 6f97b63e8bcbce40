package io.heliograph.base.profile;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A call stack, as a node in the tree of a request's stacks. Stacks are compared by identity, so a
 * producer creates each only once. Immutable.
 */
public final class Stack {
  /** The root of every tree, and the stack of a sample that the profiler could not unwind. */
  public static final Stack EMPTY = new Stack(null, new Frame("", "", 0));

  private final @Nullable Stack caller;
  private final Frame leaf;

  private Stack(@Nullable Stack caller, Frame leaf) {
    this.caller = caller;
    this.leaf = leaf;
  }

  /** A new stack in which this one's leaf calls {@code callee}. */
  public Stack calling(Frame callee) {
    return new Stack(this, callee);
  }

  public boolean isEmpty() {
    return caller == null;
  }

  /** This stack without its leaf. The empty stack returns itself. */
  public Stack caller() {
    return caller == null ? this : caller;
  }

  /** The innermost frame. That of the empty stack has no name. */
  public Frame leaf() {
    return leaf;
  }

  /** The frames, with the outermost first. */
  public List<Frame> frames() {
    List<Frame> frames = new ArrayList<>();
    for (Stack stack = this; !stack.isEmpty(); stack = stack.caller()) {
      frames.add(stack.leaf);
    }
    return frames.reversed();
  }
}
