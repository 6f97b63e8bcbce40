package io.heliograph.cli.apply;

import io.heliograph.syntax.file.FilePosition;
import io.heliograph.syntax.file.FileSyntaxException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads JSON as people write it, with comments and trailing commas, and formats it. */
final class JsonText {

  static final FilePosition START = new FilePosition(1, 1);

  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_TRAILING_COMMA)
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .build();
  private static final DefaultIndenter INDENTER = new DefaultIndenter("  ", "\n");
  private static final ObjectWriter PRETTY =
      MAPPER
          .writer()
          .with(
              new DefaultPrettyPrinter(
                      Separators.createDefaultInstance()
                          .withObjectNameValueSpacing(Separators.Spacing.AFTER)
                          .withObjectEmptySeparator("")
                          .withArrayEmptySeparator(""))
                  .withObjectIndenter(INDENTER)
                  .withArrayIndenter(INDENTER));

  private JsonText() {}

  /**
   * @throws FileSyntaxException if the text is not JSON
   */
  static JsonNode parse(String text) {
    try {
      return MAPPER.readTree(text);
    } catch (JacksonException e) {
      throw new FileSyntaxException(position(e.getLocation()), "invalid JSON: " + reason(e));
    }
  }

  /** Omits the parser's options and classes, and unquoted words, which may be secrets. */
  private static String reason(JacksonException e) {
    return e.getOriginalMessage()
        .replaceFirst("(?s)^Trailing token.*", "more content after the first value")
        .replaceFirst("(?s)^Unrecognized token.*", "a word without quotes")
        .replaceFirst("(?s)(: | \\(|, )[^:(,]*(`|Feature|\\[Source).*", "");
  }

  /** Parses JSON that the server has accepted, which may have duplicate members. */
  static JsonNode parseLeniently(String text) {
    return JsonMapper.shared().readTree(text);
  }

  /**
   * @throws FileSyntaxException at the first null
   */
  static void rejectNulls(String text) {
    try (JsonParser tokens = MAPPER.createParser(text)) {
      while (tokens.nextToken() != null) {
        if (tokens.hasToken(JsonToken.VALUE_NULL)) {
          throw new FileSyntaxException(
              position(tokens.currentTokenLocation()), "null (expected: a value, or no member)");
        }
      }
    }
  }

  static ObjectNode object() {
    return MAPPER.createObjectNode();
  }

  static String pretty(JsonNode json) {
    return PRETTY.writeValueAsString(json) + "\n";
  }

  /** Like {@link #pretty}, with members in the order of their names. */
  static String sorted(JsonNode json) {
    return PRETTY.with(JsonNodeFeature.WRITE_PROPERTIES_SORTED).writeValueAsString(json) + "\n";
  }

  /**
   * Finds the subject of a validation error in valid JSON: the path that the message starts with,
   * such as {@code routes[1].repeat_nanos}, or else a name or value that it quotes.
   */
  static FilePosition locate(String text, String message) {
    String path = "/" + normalized(message.replaceFirst("(?s)[: ].*", "")) + "/";
    FilePosition found = START;
    int foundLength = 1;
    try (JsonParser tokens = MAPPER.createParser(text)) {
      while (tokens.nextToken() != null) {
        String at = normalized(tokens.streamReadContext().pathAsPointer().toString()) + "/";
        if (path.startsWith(at) && at.length() > foundLength) {
          found = position(tokens.currentTokenLocation());
          foundLength = at.length();
        } else if (found.equals(START) && isQuoted(tokens.getString(), message)) {
          found = position(tokens.currentTokenLocation());
        }
      }
    }
    return found;
  }

  private static boolean isQuoted(String token, String message) {
    return (message.replace("\"", "") + " ").contains(": " + token + " ");
  }

  /** Makes paths comparable with JSON pointers, and proto field names with JSON names. */
  private static String normalized(String path) {
    return path.replaceAll("[_\\]]", "").replaceAll("[.\\[]", "/").toLowerCase(Locale.ROOT);
  }

  private static FilePosition position(@Nullable TokenStreamLocation location) {
    return location == null
        ? START
        : new FilePosition(location.getLineNr(), location.getColumnNr());
  }
}
