package io.heliograph.syntax.file;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Present;
import org.snakeyaml.engine.v2.api.lowlevel.Serialize;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** Writes selected parts of a YAML file. */
public final class YamlExcerpts {

  private YamlExcerpts() {}

  /**
   * Writes a document without comments.
   *
   * @param content a {@link YamlValue}, a string, or a map of such values
   */
  public static String write(Object content) {
    // The settings hold the counter of anchors, so they cannot be shared.
    DumpSettings settings = DumpSettings.builder().setSplitLines(false).build();
    return new Present(settings)
        .emitToString(new Serialize(settings).serializeOne(node(content)).iterator());
  }

  private static Node node(Object content) {
    return switch (content) {
      case YamlValue value -> inBlockStyle(value.node(), new IdentityHashMap<>());
      case Map<?, ?> fields ->
          new MappingNode(
              Tag.MAP,
              fields.entrySet().stream()
                  .map(field -> new NodeTuple(node(field.getKey()), node(field.getValue())))
                  .toList(),
              FlowStyle.BLOCK);
      default -> new ScalarNode(Tag.STR, content.toString(), ScalarStyle.PLAIN);
    };
  }

  /** In flow style, the emitter would quote an empty value, which is then no longer null. */
  private static Node inBlockStyle(Node node, IdentityHashMap<Node, Node> copies) {
    if (!copies.containsKey(node) && node instanceof MappingNode mapping) {
      List<NodeTuple> fields = new ArrayList<>();
      copies.put(node, new MappingNode(Tag.MAP, fields, FlowStyle.BLOCK));
      mapping
          .getValue()
          .forEach(field ->
              fields.add(
                  new NodeTuple(field.getKeyNode(), inBlockStyle(field.getValueNode(), copies))));
    } else if (!copies.containsKey(node) && node instanceof SequenceNode list) {
      List<Node> items = new ArrayList<>();
      copies.put(node, new SequenceNode(Tag.SEQ, items, FlowStyle.BLOCK));
      list.getValue().forEach(item -> items.add(inBlockStyle(item, copies)));
    }
    return copies.getOrDefault(node, node);
  }

  /**
   * Replaces values with null, and leaves the rest of the text on its lines.
   *
   * @param values parsed from this text, in its order
   */
  public static String without(String text, List<YamlValue> values) {
    int[] characters = YamlText.normalized(text).codePoints().toArray();
    StringBuilder rest = new StringBuilder();
    int next = 0;
    for (YamlValue value : values) {
      int start = value.node().getStartMark().orElseThrow().getIndex();
      if (start >= next) {
        rest.append(new String(characters, next, start - next)).append('~');
        next = value.node().getEndMark().orElseThrow().getIndex();
        // A block ends after the indentation of the next token.
        rest.append(
            new String(characters, start, next - start).replaceAll("(?<![^\r\n]) *+[^\r\n]++", ""));
      }
    }
    return rest.append(new String(characters, next, characters.length - next)).toString();
  }
}
