package io.heliograph.logql.reference;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Parses JSON. Values parsed before an error stay in the returned maps. */
final class PlainJson {

  /** A part of an array or object as it is written, for when it becomes a label. */
  record Written(Object value, String text) {}

  static final class Invalid extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private final String text;
  private int at;

  PlainJson(String text) {
    this.text = text;
  }

  /** Reads a whole document into {@code object}, which must be one. */
  void object(Map<String, Object> object) {
    space();
    expect('{');
    members(object);
    space();
    if (at < text.length()) {
      throw new Invalid();
    }
  }

  private void space() {
    while (at < text.length() && text.charAt(at) <= ' ') {
      at++;
    }
  }

  private char next() {
    if (at == text.length()) {
      throw new Invalid();
    }
    return text.charAt(at++);
  }

  private void expect(char expected) {
    if (next() != expected) {
      throw new Invalid();
    }
  }

  private void members(Map<String, Object> object) {
    space();
    if (text.startsWith("}", at)) {
      at++;
      return;
    }
    do {
      space();
      expect('"');
      String key = string();
      space();
      expect(':');
      space();
      value(object.containsKey(key) ? _ -> {} : value -> object.put(key, value));
      space();
    } while (more('}'));
  }

  private boolean more(char closing) {
    char next = next();
    if (next != ',' && next != closing) {
      throw new Invalid();
    }
    return next == ',';
  }

  /** Stores an object or array before it is read, so that a part of it stays, and again after. */
  private void value(Consumer<Object> store) {
    space();
    int start = at;
    char first = next();
    switch (first) {
      case '"' -> store.accept(string());
      case '{' -> {
        Map<String, Object> inner = new LinkedHashMap<>();
        store.accept(inner);
        members(inner);
        store.accept(new Written(inner, text.substring(start, at)));
      }
      case '[' -> {
        List<Object> array = new ArrayList<>();
        store.accept(array);
        elements(array);
        store.accept(new Written(array, text.substring(start, at)));
      }
      default -> store.accept(word(start));
    }
  }

  private void elements(List<Object> array) {
    space();
    if (text.startsWith("]", at)) {
      at++;
      return;
    }
    do {
      array.add("");
      value(value -> array.set(array.size() - 1, value));
      space();
    } while (more(']'));
  }

  private String word(int start) {
    while (at < text.length() && ",]} ".indexOf(text.charAt(at)) < 0) {
      at++;
    }
    String word = text.substring(start, at);
    if (!word.matches("true|false|null|-?[0-9]+(\\.[0-9]+)?([eE][-+]?[0-9]+)?")) {
      throw new Invalid();
    }
    return word.equals("null") ? "" : word;
  }

  private String string() {
    StringBuilder string = new StringBuilder();
    for (char letter = next(); letter != '"'; letter = next()) {
      if (letter == '\\') {
        char escaped = next();
        letter =
            switch (escaped) {
              case 'n' -> '\n';
              case 'u' -> (char) Integer.parseInt("" + next() + next() + next() + next(), 16);
              default -> escaped;
            };
      }
      string.append(letter);
    }
    return string.toString();
  }
}
