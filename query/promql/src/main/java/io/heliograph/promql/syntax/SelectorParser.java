package io.heliograph.promql.syntax;

import io.heliograph.syntax.Token;
import io.heliograph.syntax.Token.Kind;
import io.heliograph.syntax.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses selectors and label lists. Confined to one thread. */
record SelectorParser(Tokens tokens) {

  private static final String WHERE = "selector";

  /** Parses a metric name, label matchers in braces, or both. */
  Expr.VectorSelector selector() {
    Token first = tokens.peek();
    String name = "";
    if (first.kind() == Kind.WORD) {
      name = tokens.next().text();
    } else if (!first.is("{")) {
      throw tokens.unexpected("expression", "an operand");
    }
    List<LabelMatcher> matchers = new ArrayList<>();
    if (tokens.take("{")) {
      matchers.addAll(tokens.itemsUntil("}", WHERE, this::matcher));
    }
    if (!name.isEmpty()) {
      matchers.add(new LabelMatcher(LabelMatcher.METRIC_NAME, LabelMatcher.Kind.EQUAL, name));
    }
    return new Expr.VectorSelector(
        name, matchers, TimeShift.NONE, Expr.RangeEnds.PLAIN, tokens.since(first.location()));
  }

  private LabelMatcher matcher() {
    boolean isQuoted = tokens.peek().kind() == Kind.STRING;
    String name = label(WHERE);
    Optional<LabelMatcher.Kind> kind = LabelMatcher.Kind.of(tokens.peek());
    if (kind.isEmpty() && isQuoted) {
      return new LabelMatcher(LabelMatcher.METRIC_NAME, LabelMatcher.Kind.EQUAL, name);
    }
    if (kind.isEmpty()) {
      throw tokens.unexpected(WHERE, "=, !=, =~ or !~");
    }
    tokens.next();
    return new LabelMatcher(name, kind.get(), tokens.string(WHERE));
  }

  /** Parses a label name, which must be quoted unless it is a plain identifier. */
  private String label(String where) {
    Token token = tokens.peek();
    if (token.kind() == Kind.STRING) {
      String name = tokens.string(where);
      if (name.isEmpty()) {
        throw tokens.error(token.location(), "empty label name");
      }
      return name;
    }
    if (token.kind() != Kind.WORD || !LabelMatcher.isPlain(token.text())) {
      throw tokens.unexpected(where, "a label name");
    }
    return tokens.next().text();
  }

  /** Labels in parentheses. */
  List<String> labels() {
    String where = "list of labels";
    tokens.expect("(", where);
    return tokens.itemsUntil(")", where, () -> label(where));
  }
}
