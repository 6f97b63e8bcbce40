package io.heliograph.templates;

import io.heliograph.syntax.SyntaxException;
import io.heliograph.syntax.Token;
import io.heliograph.syntax.Token.Kind;
import io.heliograph.syntax.Tokens;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Parses one template's expressions and tracks its variables. Confined to one thread. */
final class TermParser {

  private static final Term DOT = new Term.Dot();

  private final Tokens tokens;
  private final Dialect dialect;

  /** Whether this is the top-level template rather than a nested definition. */
  private final boolean isMain;

  private final Variables variables = new Variables();
  private final Set<String> members = new HashSet<>();
  private boolean mayReadAllMembers;

  /** Whether dot currently refers to the top-level data. */
  private boolean dotIsData;

  TermParser(Tokens tokens, Dialect dialect, boolean isMain) {
    this.tokens = tokens;
    this.dialect = dialect;
    this.isMain = isMain;
    this.dotIsData = isMain;
  }

  /** Returns the assignments that initialize the dialect's predefined variables. */
  List<Term> predefined() {
    List<Term> terms = new ArrayList<>();
    dialect
        .variables()
        .forEach((name, member) -> {
          members.add(member);
          terms.add(
              new Term.Assignment(
                  variables.declare(name), new Term.Member(DOT, Members.function(member), 0)));
        });
    return terms;
  }

  Variables variables() {
    return variables;
  }

  /** Returns a variable's slot, declaring the variable if it is new. */
  int slot(Token variable, boolean isNew) {
    String name = variable.text();
    int position = isNew ? variables.declare(name) : variables.slot(name);
    if (position < 0) {
      throw tokens.error(variable.location(), "unknown variable '" + name + "'");
    }
    return position;
  }

  /** Returns the members of the data that are read, or empty if any may be read. */
  Optional<Set<String>> members() {
    return mayReadAllMembers ? Optional.empty() : Optional.of(members);
  }

  /** Parses nodes in which dot does not refer to the top-level data. */
  List<TemplateNode> withOtherDot(Supplier<List<TemplateNode>> nodes) {
    boolean outer = dotIsData;
    dotIsData = false;
    List<TemplateNode> read = nodes.get();
    dotIsData = outer;
    return read;
  }

  /** Returns whether a token is the given word. Unlike in queries, the match is case-sensitive. */
  static boolean isWord(Token token, String word) {
    return token.kind() == Kind.WORD && token.text().equals(word);
  }

  private static boolean isVariable(Token token) {
    return token.kind() == Kind.WORD && token.text().startsWith("$");
  }

  boolean isAssignment() {
    return isVariable(tokens.peek()) && (tokens.peek(1).is(":=") || tokens.peek(1).is("="));
  }

  /** Returns whether a range's loop variables come next. */
  boolean isElement() {
    return isAssignment() || (isVariable(tokens.peek()) && tokens.peek(1).is(","));
  }

  Token variable() {
    if (!isVariable(tokens.peek())) {
      throw tokens.unexpected("range", "a variable");
    }
    return tokens.next();
  }

  /** Parses a quoted template name. */
  String name() {
    return Constants.string(
        tokens.expect(Kind.STRING, "action", "a template's name in quotes"), tokens);
  }

  /**
   * Parses a pipeline, in which each command's result is the next command's last argument. The
   * final result may be assigned to a variable.
   */
  Term pipeline() {
    if (isAssignment()) {
      Token variable = tokens.next();
      boolean isNew = tokens.next().is(":=");
      Term value = commands();
      return new Term.Assignment(slot(variable, isNew), value);
    }
    return commands();
  }

  private Term commands() {
    Term value = command(List.of());
    while (tokens.take("|")) {
      value = command(List.of(value));
    }
    return value;
  }

  /** Parses a function or method call, or a single value. */
  private Term command(List<Term> piped) {
    Token first = tokens.peek();
    if (isFunction(first) && !isMember(tokens.peek(1), first.location().end())) {
      return call(tokens.next(), arguments(piped));
    }
    Term operand = operand();
    List<Term> arguments = arguments(piped);
    if (arguments.isEmpty()) {
      return operand;
    }
    String problem = "'" + first.text() + "' with an argument (expected: a function)";
    if (!(operand instanceof Term.Member member)) {
      throw tokens.error(first.location(), problem);
    }
    if (member.of() instanceof Term.Dot && dotIsData) {
      return invalidTerm(first, problem);
    }
    arguments.addFirst(member.of());
    return new Term.Call(member.member(), arguments, member.slot());
  }

  private boolean isFunction(Token token) {
    boolean isWord = token.kind() == Kind.WORD && !isVariable(token);
    return isWord && Constants.value(token, tokens).isEmpty();
  }

  /**
   * Returns whether a token is a member access directly after the term that ends at {@code end}.
   */
  private static boolean isMember(Token token, int end) {
    return token.kind() == Kind.ATTRIBUTE && token.location().start() == end;
  }

  private List<Term> arguments(List<Term> piped) {
    List<Term> arguments = new ArrayList<>();
    while (!isEnd(tokens.peek())) {
      arguments.add(operand());
    }
    arguments.addAll(piped);
    return arguments;
  }

  private static boolean isEnd(Token token) {
    return token.is("}}") || token.is("|") || token.is(")") || token.kind() == Kind.END;
  }

  private Term call(Token name, List<Term> arguments) {
    TemplateFunction function = dialect.functions().get(name.text());
    if (function == null) {
      throw tokens.error(name.location(), "unknown function '" + name.text() + "'");
    }
    int count = arguments.size();
    if (count < function.argumentsMin() || count > function.argumentsMax()) {
      String expected = " (expected: " + function.expected() + ")";
      return invalidTerm(name, "arguments of " + name.text() + ": " + count + expected);
    }
    return switch (name.text()) {
      case "and" -> new Term.Decision(false, arguments);
      case "or" -> new Term.Decision(true, arguments);
      default -> new Term.Call(function, arguments, name.location().start());
    };
  }

  /** Handles an error that Go reports only at run time. A strict dialect throws immediately. */
  private Term invalidTerm(Token token, String problem) {
    SyntaxException error = tokens.error(token.location(), problem);
    if (dialect.isStrict()) {
      throw error;
    }
    return new Term.Invalid(GoTemplate.message(error));
  }

  /** Parses a value and the member accesses that directly follow it. */
  private Term operand() {
    Token first = tokens.peek();
    boolean isField = first.kind() == Kind.ATTRIBUTE;
    boolean isDot = isField || first.is(".");
    boolean isData = isDot ? dotIsData : isMain && isWord(first, "$");
    Term operand = isField ? DOT : value();
    int end = isField ? first.location().start() : tokens.since(first.location()).end();
    while (isMember(tokens.peek(), end)) {
      Token member = tokens.next();
      if (operand instanceof Term.Constant) {
        throw tokens.error(
            member.location(), "cannot access field '" + member.text() + "' on a constant");
      }
      String name = member.text().substring(1);
      if (isData) {
        members.add(name);
        isData = false;
      }
      operand = new Term.Member(operand, Members.function(name), member.location().start());
      end = member.location().end();
    }
    mayReadAllMembers |= isData;
    return operand;
  }

  private Term value() {
    Token token = tokens.peek();
    if (tokens.take("(")) {
      Term inner = tokens.nested(this::pipeline);
      tokens.expect(")", "parentheses");
      return inner;
    }
    if (tokens.take(".")) {
      return DOT;
    }
    if (token.kind() == Kind.SIGN || token.kind() == Kind.END) {
      throw tokens.unexpected("action", "a value");
    }
    tokens.next();
    Optional<Object> constant = Constants.value(token, tokens);
    if (constant.isPresent()) {
      return new Term.Constant(constant.get());
    }
    return isVariable(token) ? new Term.Variable(slot(token, false)) : call(token, List.of());
  }
}
