package io.heliograph.templates;

import java.util.ArrayList;
import java.util.List;

/** The variables that are seen at a place of a template. Confined to one thread. */
final class Variables {

  /** Each is at the place that its value has in an execution; the first is the template's data. */
  private final List<String> names = new ArrayList<>(List.of("$"));

  private int countMax = 1;

  int count() {
    return names.size();
  }

  /** How many there have been at once. */
  int countMax() {
    return countMax;
  }

  /** Adds a variable and gives its place. */
  int declare(String name) {
    names.add(name);
    countMax = Math.max(countMax, names.size());
    return names.size() - 1;
  }

  /** The place of the latest variable of a name; negative if there is none. */
  int place(String name) {
    return names.lastIndexOf(name);
  }

  /** Forgets all but the first ones. */
  void end(int count) {
    names.subList(count, names.size()).clear();
  }
}
