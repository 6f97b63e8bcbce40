package io.heliograph.profilestore.page;

import io.heliograph.base.profile.Frame;
import io.heliograph.base.profile.Stack;

/**
 * Creates each distinct stack once. A hash map would take three objects for a stack instead of one.
 * Confined to one thread.
 */
final class StackTable {

  /** Open addressing, at most half full. */
  private Stack[] stacks = new Stack[16];

  private int[] hashes = new int[16];
  private int size;

  int size() {
    return size;
  }

  /**
   * The stack in which {@code caller} calls {@code callee}. Both are compared by identity, so a
   * sender cannot choose their hashes.
   */
  @SuppressWarnings("ReferenceEquality")
  Stack calling(Stack caller, Frame callee) {
    int hash = 31 * System.identityHashCode(caller) + System.identityHashCode(callee);
    int slot = hash & (stacks.length - 1);
    for (; stacks[slot] != null; slot = (slot + 1) & (stacks.length - 1)) {
      if (hashes[slot] == hash
          && stacks[slot].caller() == caller
          && stacks[slot].leaf() == callee) {
        return stacks[slot];
      }
    }
    Stack created = caller.calling(callee);
    stacks[slot] = created;
    hashes[slot] = hash;
    if (++size * 2 > stacks.length) {
      grow();
    }
    return created;
  }

  private void grow() {
    Stack[] oldStacks = stacks;
    int[] oldHashes = hashes;
    stacks = new Stack[2 * oldStacks.length];
    hashes = new int[stacks.length];
    for (int old = 0; old < oldStacks.length; old++) {
      if (oldStacks[old] != null) {
        int slot = oldHashes[old] & (stacks.length - 1);
        while (stacks[slot] != null) {
          slot = (slot + 1) & (stacks.length - 1);
        }
        stacks[slot] = oldStacks[old];
        hashes[slot] = oldHashes[old];
      }
    }
  }
}
