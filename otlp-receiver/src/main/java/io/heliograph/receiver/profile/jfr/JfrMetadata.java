package io.heliograph.receiver.profile.jfr;

import io.heliograph.base.profile.wire.Limit;
import io.heliograph.base.profile.wire.Message;
import io.heliograph.base.profile.wire.ProfileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads a chunk's metadata event: a table of strings, and a tree of elements like XML. */
final class JfrMetadata {
  private record Element(String name, Map<String, String> attributes, List<Element> children) {
    Stream<Element> all(String wanted) {
      return children.stream().filter(child -> child.name.equals(wanted));
    }

    String text(String key) {
      return attributes.getOrDefault(key, "");
    }

    long number(String key) {
      try {
        return Long.parseLong(text(key));
      } catch (NumberFormatException e) {
        throw new ProfileException("an element of the metadata has no valid " + key);
      }
    }
  }

  private JfrMetadata() {}

  /**
   * Returns the types by their IDs.
   *
   * @param in at the start of the event
   */
  static Map<Long, JfrType> read(JfrInput in) {
    // The size, type, start, duration and ID of the event.
    for (int i = 0; i < 5; i++) {
      in.varint();
    }
    List<String> strings = new ArrayList<>();
    for (int left = entries(in); left > 0; left--) {
      strings.add(in.string());
    }
    List<Element> classes =
        element(in, strings, 0).all("metadata").flatMap(metadata -> metadata.all("class")).toList();
    Map<Long, JfrType> types = new HashMap<>();
    for (Element each : classes) {
      types.put(each.number("id"), new JfrType(each.number("id"), each.text("name")));
    }
    for (Element each : classes) {
      JfrType type = type(types, each.number("id"));
      each.all("field")
          .forEach(field ->
              type.add(
                  field.text("name"),
                  new JfrType.Field(
                      type(types, field.number("class")),
                      field.text("constantPool").equals("true"),
                      field.text("dimension").equals("1"))));
    }
    return types;
  }

  static JfrType type(Map<Long, JfrType> types, long id) {
    JfrType type = types.get(id);
    if (type == null) {
      throw new ProfileException("type " + id + " is not in the metadata");
    }
    return type;
  }

  private static Element element(JfrInput in, List<String> strings, int depth) {
    if (depth > JfrType.DEPTH_MAX) {
      throw in.error("the metadata is nested too deeply");
    }
    Element element = new Element(string(in, strings), new HashMap<>(), new ArrayList<>());
    for (int left = entries(in); left > 0; left--) {
      element.attributes.put(string(in, strings), string(in, strings));
    }
    for (int left = entries(in); left > 0; left--) {
      element.children.add(element(in, strings, depth + 1));
    }
    return element;
  }

  private static int entries(JfrInput in) {
    int count = in.count();
    in.budget().spend(Limit.ENTRIES, count);
    return count;
  }

  private static String string(JfrInput in, List<String> strings) {
    return Message.at(strings, in.varint(), "string");
  }
}
