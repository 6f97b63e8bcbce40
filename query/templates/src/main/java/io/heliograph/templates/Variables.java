package io.heliograph.templates;

import java.util.ArrayList;
import java.util.List;

/** The variables in scope at a position in a template. Confined to one thread. */
final class Variables {

  /** The names, indexed by slot. Slot 0 holds the template's data. */
  private final List<String> names = new ArrayList<>(List.of("$"));

  private int countMax = 1;

  int count() {
    return names.size();
  }

  /** Returns the maximum number of variables that have been in scope at once. */
  int countMax() {
    return countMax;
  }

  /** Declares a variable and returns its slot. */
  int declare(String name) {
    names.add(name);
    countMax = Math.max(countMax, names.size());
    return names.size() - 1;
  }

  /** Returns the slot of the innermost variable with this name, or -1 if there is none. */
  int slot(String name) {
    return names.lastIndexOf(name);
  }

  /** Ends a scope, keeping only the first {@code count} variables. */
  void end(int count) {
    names.subList(count, names.size()).clear();
  }
}
