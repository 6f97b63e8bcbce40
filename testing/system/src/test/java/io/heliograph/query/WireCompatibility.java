package io.heliograph.query;

import com.google.common.base.Splitter;
import io.heliograph.query.WireSchema.Definition;
import io.heliograph.query.WireSchema.Member;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the changes of a schema that a server of a release would misread or reject, or that make
 * its messages unreadable. Types are compared by structure, so they may be renamed and moved.
 * Confined to one thread.
 */
final class WireCompatibility {

  /** All are sent as the same varint, so each may become a later one. */
  private static final List<String> INTEGERS = List.of("byte", "short", "int", "long");

  private static final Splitter TYPE_NAMES = Splitter.onPattern("[<>,]").omitEmptyStrings();

  private record Pair(String released, String present, boolean isResponse) {}

  private final WireSchema released;
  private final WireSchema present;
  private final Set<Pair> compared = new HashSet<>();
  private final List<String> problems = new ArrayList<>();

  private WireCompatibility(WireSchema released, WireSchema present) {
    this.released = released;
    this.present = present;
  }

  /** Returns one message for each incompatible change. */
  static List<String> problems(WireSchema released, WireSchema present) {
    WireCompatibility comparison = new WireCompatibility(released, present);
    released.definitions().keySet().stream()
        .filter(name -> name.startsWith(WireSchema.METHOD))
        .forEach(comparison::compareMethod);
    return comparison.problems.stream().distinct().toList();
  }

  private void compareMethod(String name) {
    if (!present.defines(name)) {
      problems.add(name + ": missing; servers of the release still call it");
    } else if (hasSameKind(name, name)) {
      List<Member> was = released.definition(name).members();
      List<Member> is = present.definition(name).members();
      compare(name, was.getFirst(), is.getFirst(), false);
      compare(name, was.getLast(), is.getLast(), true);
    }
  }

  private void compare(String owner, Member was, Member is, boolean isResponse) {
    List<String> before = TYPE_NAMES.splitToList(was.type());
    List<String> after = TYPE_NAMES.splitToList(is.type());
    boolean matches = before.size() == after.size();
    for (int i = 0; matches && i < before.size(); i++) {
      if (released.defines(before.get(i)) && present.defines(after.get(i))) {
        compare(new Pair(before.get(i), after.get(i), isResponse));
      } else {
        matches = isSameOrWider(before.get(i), after.get(i));
      }
    }
    if (!matches) {
      problems.add(
          "%s: %s is %s (expected: %s)".formatted(owner, is.name(), is.type(), was.type()));
    }
  }

  private static boolean isSameOrWider(String was, String is) {
    return was.equals(is)
        || (INTEGERS.contains(was) && INTEGERS.indexOf(is) > INTEGERS.indexOf(was));
  }

  private void compare(Pair types) {
    if (compared.add(types) && hasSameKind(types.released, types.present)) {
      Definition was = released.definition(types.released);
      Definition is = present.definition(types.present);
      if (was.kind().equals("record")) {
        compareComponents(types, was, is);
      } else {
        compareAlternatives(types, was, is);
      }
    }
  }

  private boolean hasSameKind(String releasedName, String presentName) {
    String was = released.definition(releasedName).kind();
    String is = present.definition(presentName).kind();
    if (!was.equals(is)) {
      problems.add("%s: its kind is %s (expected: %s)".formatted(presentName, is, was));
    }
    return was.equals(is);
  }

  /** Names are not sent, but a name at another position shows that components were reordered. */
  private void compareComponents(Pair types, Definition was, Definition is) {
    List<String> before = was.names();
    List<String> after = is.names();
    // A reader skips the components after those that it knows, so a request may lose its last ones.
    if ((after.size() < before.size()
            && (types.isResponse || !before.subList(0, after.size()).equals(after)))
        || before.stream()
            .anyMatch(
                name -> after.contains(name) && after.indexOf(name) != before.indexOf(name))) {
      problems.add(
          "%s: components are %s (expected: %s, then any new ones)"
              .formatted(types.present, after, before));
      return;
    }
    for (int i = 0; i < after.size(); i++) {
      Member component = is.members().get(i);
      if (i < before.size()) {
        compare(types.present, was.members().get(i), component, types.isResponse);
      } else if (!hasEmptyValue(component.type())) {
        problems.add(
            "%s: the new component %s cannot be read when the release omits it; make it optional"
                .formatted(types.present, component.name()));
      }
    }
  }

  private boolean hasEmptyValue(String type) {
    if (!present.defines(type)) {
      return !type.startsWith("custom.");
    }
    Definition definition = present.definition(type);
    return !definition.kind().equals("sealed")
        && definition.members().stream().map(Member::type).allMatch(this::hasEmptyValue);
  }

  /**
   * A new name in a request fails only the new feature that sends it, and only until the upgrade
   * ends.
   */
  private void compareAlternatives(Pair types, Definition was, Definition is) {
    for (Member alternative : was.members()) {
      int index = is.names().indexOf(alternative.name());
      if (index < 0) {
        problems.add(
            "%s: %s is missing; the release sends this name"
                .formatted(types.present, alternative.name()));
      } else {
        compare(types.present, alternative, is.members().get(index), types.isResponse);
      }
    }
    for (String name : is.names()) {
      if (types.isResponse && !was.names().contains(name)) {
        problems.add(
            "%s: %s is new; the release rejects a response with this name"
                .formatted(types.present, name));
      }
    }
  }
}
