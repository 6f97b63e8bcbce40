package io.heliograph.templates;

import io.heliograph.syntax.SyntaxException;
import io.heliograph.syntax.Token;
import io.heliograph.syntax.Token.Kind;
import io.heliograph.syntax.Tokens;
import io.heliograph.templates.TemplateNode.Alternative;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Parses the nodes of one template. Confined to one thread. */
final class Parser {

  /**
   * A template's nodes.
   *
   * @param variables the number of variable slots; slot 0 holds the template's data
   */
  record Body(List<TemplateNode> nodes, int variables) {}

  /**
   * A parsed source.
   *
   * @param others the named templates that the source defines
   * @param members the members of the data that are read; empty if any may be read
   */
  record Tree(Body main, Map<String, Body> others, Optional<Set<String>> members) {}

  private final Tokens tokens;
  private final Dialect dialect;
  private final Map<String, Body> defined;
  private final TermParser terms;
  private int loops;

  private Parser(Tokens tokens, Dialect dialect, Map<String, Body> defined, boolean isMain) {
    this.tokens = tokens;
    this.dialect = dialect;
    this.defined = defined;
    this.terms = new TermParser(tokens, dialect, isMain);
  }

  /**
   * Parses a source, including the templates that it defines.
   *
   * @throws SyntaxException if the source is invalid
   */
  static Tree parse(String text, Dialect dialect) {
    List<Token> all = Lexer.tokens(text);
    Tokens tokens = new Tokens(text, all, Integer.MAX_VALUE);
    Parser parser = new Parser(tokens, dialect, new HashMap<>(), true);
    List<TemplateNode> nodes = new ArrayList<>();
    parser.terms.predefined().forEach(term -> nodes.add(new TemplateNode.Assignment(term)));
    nodes.addAll(parser.nodes());
    tokens.take("{{");
    tokens.expect(Kind.END, "template", "a block before it");
    Body main = new Body(nodes, parser.terms.variables().countMax());
    return new Tree(main, parser.defined, parser.terms.members());
  }

  /**
   * Parses nodes until the input ends or an {@code end} or {@code else} follows, which is not
   * consumed.
   */
  private List<TemplateNode> nodes() {
    tokens.begin();
    List<TemplateNode> nodes = new ArrayList<>();
    while (tokens.peek().kind() != Kind.END && !isAction("end") && !isAction("else")) {
      if (tokens.take("{{")) {
        action(nodes);
      } else {
        nodes.add(new TemplateNode.Text(tokens.next().text()));
      }
    }
    tokens.end(1);
    return nodes;
  }

  /** Returns whether the next action starts with the keyword. */
  private boolean isAction(String keyword) {
    return tokens.peek().is("{{") && TermParser.isWord(tokens.peek(1), keyword);
  }

  private boolean takeWord(String keyword) {
    boolean isPresent = TermParser.isWord(tokens.peek(), keyword);
    if (isPresent) {
      tokens.next();
    }
    return isPresent;
  }

  private boolean takeElse() {
    return isAction("else") && tokens.take("{{") && takeWord("else");
  }

  private void close() {
    tokens.expect("}}", "action");
  }

  private void end() {
    tokens.take("{{");
    if (!takeWord("end")) {
      throw tokens.unexpected("template", "{{end}}");
    }
    close();
  }

  /** Parses one action and adds its node, if any. */
  private void action(List<TemplateNode> nodes) {
    Token first = tokens.peek();
    switch (first.kind() == Kind.WORD ? first.text() : "") {
      case "if", "with" -> nodes.add(choice());
      case "range" -> nodes.add(loop());
      case "break" -> nodes.add(jump(TemplateNode.Flow.BREAK));
      case "continue" -> nodes.add(jump(TemplateNode.Flow.CONTINUE));
      case "define" -> define();
      case "template", "block" -> nodes.add(include());
      default -> {
        // An empty action contained only a comment.
        if (!first.is("}}")) {
          boolean isAssignment = terms.isAssignment();
          Term value = terms.pipeline();
          nodes.add(
              isAssignment ? new TemplateNode.Assignment(value) : new TemplateNode.Output(value));
        }
        close();
      }
    }
  }

  /**
   * Parses {@code if} or {@code with} and its {@code else} branches, which share one end action.
   */
  private TemplateNode choice() {
    int outer = terms.variables().count();
    List<Alternative> alternatives = new ArrayList<>();
    boolean hasElse = true;
    while (hasElse && !tokens.peek().is("}}")) {
      boolean isWith = takeWord("with");
      if (!isWith && !takeWord("if")) {
        throw tokens.unexpected("else", "if, with or '}}'");
      }
      Term condition = terms.pipeline();
      close();
      List<TemplateNode> nodes = isWith ? terms.withOtherDot(this::nodes) : nodes();
      alternatives.add(new Alternative(condition, isWith, nodes));
      hasElse = takeElse();
    }
    if (hasElse) {
      close();
      alternatives.add(new Alternative(new Term.Constant(true), false, nodes()));
    }
    end();
    terms.variables().end(outer);
    return new TemplateNode.Choice(alternatives);
  }

  private TemplateNode loop() {
    tokens.next();
    int outer = terms.variables().count();
    List<Token> names = terms.isElement() ? tokens.items(terms::variable) : List.of();
    boolean isNew = names.isEmpty() || tokens.take(":=");
    if (!isNew) {
      tokens.expect("=", "range");
    }
    Term elements = terms.pipeline();
    close();
    int key =
        names.size() > 1 ? terms.slot(names.getFirst(), isNew) : terms.variables().declare("");
    int element =
        names.isEmpty() ? terms.variables().declare("") : terms.slot(names.getLast(), isNew);
    loops++;
    List<TemplateNode> nodes = terms.withOtherDot(this::nodes);
    loops--;
    List<TemplateNode> otherwise = otherwise();
    terms.variables().end(outer);
    return new TemplateNode.Loop(elements, key, element, nodes, otherwise);
  }

  /**
   * Parses a range's {@code else} branch. It shares the range's end action, even if it is
   * conditional.
   */
  private List<TemplateNode> otherwise() {
    boolean hasElse = takeElse();
    if (hasElse && !tokens.peek().is("}}")) {
      return List.of(choice());
    }
    if (hasElse) {
      close();
    }
    List<TemplateNode> nodes = hasElse ? nodes() : List.of();
    end();
    return nodes;
  }

  private TemplateNode jump(TemplateNode.Flow flow) {
    Token word = tokens.next();
    if (loops == 0) {
      throw tokens.error(word.location(), word.text() + " outside of a range");
    }
    close();
    return new TemplateNode.Jump(flow);
  }

  private void define() {
    tokens.next();
    Token name = tokens.peek();
    String text = terms.name();
    close();
    if (defined.putIfAbsent(text, definition()) != null) {
      throw tokens.error(name.location(), "template '" + text + "' is defined more than once");
    }
  }

  /** Parses a nested template definition, which cannot see the enclosing template's variables. */
  private Body definition() {
    Parser parser = new Parser(tokens, dialect, defined, false);
    Body body = new Body(parser.nodes(), parser.terms.variables().countMax());
    end();
    return body;
  }

  /** Parses a template invocation. A {@code block} also defines the template. */
  private TemplateNode include() {
    boolean isBlock = TermParser.isWord(tokens.next(), "block");
    String name = terms.name();
    Term data = tokens.peek().is("}}") ? new Term.Constant(TemplateValues.NIL) : terms.pipeline();
    close();
    if (isBlock) {
      defined.putIfAbsent(name, definition());
    }
    return new TemplateNode.Include(name, data);
  }
}
