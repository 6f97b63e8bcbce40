package io.heliograph.receiver.profile;

import io.heliograph.base.profile.Frame;
import io.heliograph.base.profile.Stack;
import io.heliograph.base.profile.wire.Budget;
import io.heliograph.base.profile.wire.Limit;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds the tree of a request's stacks, in which equal stacks are one instance. Confined to one
 * thread.
 */
final class Stacks {
  /** A frame, with the stacks that end in it by their callers. */
  static final class Site {
    private final Frame frame;
    private final IdentityHashMap<Stack, Stack> byCaller = new IdentityHashMap<>(2);

    private Site(Frame frame) {
      this.frame = frame;
    }
  }

  private final Budget budget;
  private final Map<Frame, Site> sites = new HashMap<>();

  Stacks(Budget budget) {
    this.budget = budget;
  }

  /**
   * @param function a name from {@link FunctionNames}
   */
  Site site(String function, String file, long line) {
    int known = line < 0 || line > Integer.MAX_VALUE ? 0 : (int) line;
    return sites.computeIfAbsent(
        new Frame(function, file, known),
        frame -> {
          budget.spend(Limit.ENTRIES, 1);
          return new Site(frame);
        });
  }

  /** The stack in which {@code caller} calls {@code callee}. */
  Stack call(Stack caller, Site callee) {
    budget.spend(Limit.FRAMES, 1);
    Stack stack = callee.byCaller.get(caller);
    if (stack == null) {
      budget.spend(Limit.CALL_PATHS, 1);
      stack = caller.calling(callee.frame);
      callee.byCaller.put(caller, stack);
    }
    return stack;
  }

  /**
   * The stack of a list of locations. Both the list and each location's frames begin with the
   * innermost.
   */
  Stack of(long[] locationKeys, Memo<List<Site>> locations) {
    Stack stack = Stack.EMPTY;
    for (int i = locationKeys.length - 1; i >= 0; i--) {
      List<Site> inlined = locations.at(locationKeys[i]);
      for (int j = inlined.size() - 1; j >= 0; j--) {
        stack = call(stack, inlined.get(j));
      }
    }
    return stack;
  }
}
