package io.heliograph.syntax.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;

/** Turns the bytes of a YAML file into documents. Only this class calls the parser. Thread-safe. */
public final class YamlText {

  private static final LoadSettings SETTINGS = LoadSettings.builder().build();
  private static final char REPLACEMENT = '\uFFFD';

  /** The composer is recursive, so deeper nesting could overflow the stack. */
  private static final int DEPTH_MAX = 100;

  private YamlText() {}

  /**
   * Like {@link TextFiles#decode}, but comments may be in any code page.
   *
   * @throws FileSyntaxException if a key or a value is not Unicode
   */
  public static String decode(byte[] bytes) {
    try {
      return TextFiles.decode(bytes);
    } catch (FileSyntaxException e) {
      String text = TextFiles.decodeReplacing(bytes);
      if (isYaml(normalized(text), scalar -> scalar.getValue().indexOf(REPLACEMENT) < 0)) {
        return text;
      }
      throw e;
    }
  }

  /**
   * The root nodes of the documents.
   *
   * @throws FileSyntaxException if the text is not YAML
   */
  static List<Node> documents(String written) {
    String text = normalized(written);
    try {
      checkDepth(text);
      List<Node> documents = new ArrayList<>();
      new Compose(SETTINGS).composeAllFromString(text).forEach(documents::add);
      return documents;
    } catch (MarkedYamlEngineException e) {
      throw new FileSyntaxException(
          FilePosition.of(e.getProblemMark()),
          "invalid YAML: %s (expected: %s)".formatted(problem(e), advice(text, e)));
    } catch (ReaderException e) {
      throw new FileSyntaxException(
          FilePosition.of(text, Math.max(0, text.indexOf(e.getCodePoint()))),
          "invalid YAML: control character U+%04X (expected: text)".formatted(e.getCodePoint()));
    } catch (YamlEngineException e) {
      throw new FileSyntaxException(
          new FilePosition(1, 1), "invalid YAML: " + e.getMessage() + " (expected: YAML 1.2)");
    }
  }

  /** An undefined alias or tag may be an unquoted password. */
  private static String problem(MarkedYamlEngineException e) {
    return e.getProblem().replaceFirst("(?s)(undefined (alias|tag handle)).*", "$1");
  }

  private static void checkDepth(String text) {
    int depth = 0;
    for (Event event : new Parse(SETTINGS).parseString(text)) {
      depth += event instanceof CollectionStartEvent ? 1 : 0;
      depth -= event instanceof CollectionEndEvent ? 1 : 0;
      if (depth > DEPTH_MAX) {
        throw new FileSyntaxException(
            FilePosition.of(event.getStartMark()),
            "nested too deeply (expected: at most " + DEPTH_MAX + " levels)");
      }
    }
  }

  /** Repairs spacing only if necessary. A valid file keeps all white space in its values. */
  static String normalized(String text) {
    String repaired = YamlSpacing.repair(text);
    return repaired.equals(text)
            || isYaml(
                text, scalar -> !scalar.isPlain() || !YamlSpacing.isMisread(scalar.getValue()))
        ? text
        : repaired;
  }

  /** Whether the text parses, and all of its scalars pass a test. */
  private static boolean isYaml(String text, Predicate<ScalarEvent> test) {
    try {
      for (Event event : new Parse(SETTINGS).parseString(text)) {
        if (event instanceof ScalarEvent scalar && !test.test(scalar)) {
          return false;
        }
      }
      return true;
    } catch (YamlEngineException e) {
      return false;
    }
  }

  private static String advice(String text, MarkedYamlEngineException e) {
    String line = line(text, e.getProblemMark());
    if (line.startsWith("```") || text.startsWith("```")) {
      return "the file without the Markdown code fence ```";
    }
    if (line.matches(" *\t.*")) {
      return "indentation with spaces; this line has a tab";
    }
    if (String.valueOf(e.getContext()).contains("double-quoted") && line.contains("\\")) {
      return "'single quotes' around a value with a backslash";
    }
    return "aligned 'key: value' lines, and 'single quotes' around a value that starts with * or another symbol";
  }

  private static String line(String text, Optional<Mark> mark) {
    return mark.flatMap(at -> text.lines().skip(at.getLine()).findFirst()).orElse("");
  }
}
