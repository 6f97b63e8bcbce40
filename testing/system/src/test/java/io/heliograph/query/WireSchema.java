package io.heliograph.query;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The methods between shards and the types that they send, as text with one line for each:
 *
 * <pre>
 * method logs.count | call request:Count response:list&lt;Bucket&gt;
 * Bucket | record start:long level:optional&lt;Level&gt;
 * Level | enum INFO:- ERROR:-
 * </pre>
 */
record WireSchema(SortedMap<String, Definition> definitions) {

  static final String METHOD = "method ";

  /** A component of a record, a constant of an enum, a subtype, or one direction of a method. */
  record Member(String name, String type) {}

  record Definition(String kind, List<Member> members) {

    List<String> names() {
      return members.stream().map(Member::name).toList();
    }

    private static Definition parse(String text) {
      List<String> words = Splitter.on(' ').splitToList(text);
      return new Definition(
          words.getFirst(),
          words.stream()
              .skip(1)
              .map(Splitter.on(':')::splitToList)
              .map(parts -> new Member(parts.getFirst(), parts.getLast()))
              .toList());
    }

    private String text() {
      return members.stream()
          .map(member -> " " + member.name + ":" + member.type)
          .collect(joining("", kind, ""));
    }
  }

  static WireSchema parse(String text) {
    SortedMap<String, Definition> definitions = new TreeMap<>();
    Map<String, String> lines = Splitter.on('\n').withKeyValueSeparator(" | ").split(text.strip());
    lines.forEach((name, definition) -> definitions.put(name, Definition.parse(definition)));
    return new WireSchema(definitions);
  }

  /** Whether a name stands for a definition, and not for a built-in type or a container. */
  boolean defines(String name) {
    return definitions.containsKey(name);
  }

  Definition definition(String name) {
    return requireNonNull(definitions.get(name), name);
  }

  String text() {
    return definitions.entrySet().stream()
        .map(line -> line.getKey() + " | " + line.getValue().text() + "\n")
        .collect(joining());
  }
}
