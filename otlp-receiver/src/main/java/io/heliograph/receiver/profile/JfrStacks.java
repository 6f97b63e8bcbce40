package io.heliograph.receiver.profile;

import io.heliograph.base.profile.Stack;
import io.heliograph.base.profile.wire.Budget;
import io.heliograph.receiver.profile.jfr.JfrObject;
import java.util.IdentityHashMap;

/** Translates the stack traces of one chunk. Confined to one thread. */
final class JfrStacks {
  /**
   * async-profiler gives this descriptor to native functions, and names their library as the class.
   */
  private static final String NATIVE_DESCRIPTOR = "()L;";

  private final Stacks stacks;
  private final Budget budget;
  private final IdentityHashMap<JfrObject, Stack> traces = new IdentityHashMap<>();
  private final IdentityHashMap<JfrObject, Memo<Stacks.Site>> linesByMethod =
      new IdentityHashMap<>();

  JfrStacks(Translation translation) {
    this.stacks = translation.stacks();
    this.budget = translation.budget();
  }

  Stack of(JfrObject event) {
    JfrObject trace = event.object("stackTrace");
    return trace == null ? Stack.EMPTY : traces.computeIfAbsent(trace, this::read);
  }

  private Stack read(JfrObject trace) {
    Stack stack = Stack.EMPTY;
    for (JfrObject frame : trace.objects("frames").reversed()) {
      JfrObject method = frame.object("method");
      Stacks.Site site =
          method == null
              ? stacks.site(FunctionNames.UNKNOWN, "", 0)
              : linesByMethod.computeIfAbsent(method, this::lines).at(frame.number("lineNumber"));
      stack = stacks.call(stack, site);
    }
    return stack;
  }

  private Memo<Stacks.Site> lines(JfrObject method) {
    JfrObject type = method.object("type");
    String owner = type == null ? "" : type.text("name");
    boolean isNative = owner.isEmpty() || method.text("descriptor").equals(NATIVE_DESCRIPTOR);
    String name =
        FunctionNames.stable(
            isNative ? method.text("name") : owner + "." + method.text("name"), budget);
    String file = isNative ? FunctionNames.shortened(owner) : "";
    return new Memo<>(
        line -> stacks.site(name.isEmpty() ? FunctionNames.UNKNOWN : name, file, line));
  }
}
