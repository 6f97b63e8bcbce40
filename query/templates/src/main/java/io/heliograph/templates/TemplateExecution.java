package io.heliograph.templates;

import io.heliograph.syntax.SyntaxException;
import io.heliograph.templates.TemplateNode.Flow;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * One expansion of a template, with its output, variables and step count. Confined to one thread.
 */
final class TemplateExecution {

  /** The maximum nesting of blocks, expressions and templates, which bounds stack usage. */
  static final int DEPTH_MAX = 500;

  /** The maximum number of steps, which stops runaway loops. Each node or term costs one step. */
  static final int WORK_MAX = 1_000_000;

  /** A function is charged one step for every this many characters that it reads or returns. */
  private static final int CHARACTERS_PER_STEP = 64;

  private final GoTemplate template;
  private final Object context;
  private final BoundedStringBuilder out = new BoundedStringBuilder();
  private Object[] variables = {};
  private int depth;
  private long work;

  TemplateExecution(GoTemplate template, Object context) {
    this.template = template;
    this.context = context;
  }

  String write(Object data) {
    write(template.tree().main(), data);
    return out.toString();
  }

  /** Executes a template body with its own variables. */
  private Flow write(Parser.Body body, Object dot) {
    Object[] outer = variables;
    variables = new Object[body.variables()];
    Arrays.fill(variables, TemplateValues.NIL);
    variables[0] = dot;
    write(body.nodes(), dot);
    variables = outer;
    return Flow.NEXT;
  }

  private Flow write(List<TemplateNode> nodes, Object dot) {
    enter();
    Flow flow = Flow.NEXT;
    for (int i = 0; i < nodes.size() && flow == Flow.NEXT; i++) {
      spend(1);
      flow = write(nodes.get(i), dot);
    }
    depth--;
    return flow;
  }

  /** Increments the depth. An exception ends the execution, so it need not restore the depth. */
  private void enter() {
    spend(1);
    if (++depth > DEPTH_MAX) {
      throw new TemplateException("template: more than " + DEPTH_MAX + " nested blocks and values");
    }
  }

  void spend(long steps) {
    work += steps;
    if (work > WORK_MAX) {
      throw new TemplateException(
          "template: more than " + WORK_MAX + " steps to execute; simplify it");
    }
  }

  private Flow write(TemplateNode node, Object dot) {
    return switch (node) {
      case TemplateNode.Text(String text) -> append(text);
      case TemplateNode.Output(Term value) -> append(text(evaluate(value, dot)));
      case TemplateNode.Assignment(Term value) -> {
        evaluate(value, dot);
        yield Flow.NEXT;
      }
      case TemplateNode.Choice(List<TemplateNode.Alternative> alternatives) ->
          choose(alternatives, dot);
      case TemplateNode.Loop loop -> repeat(loop, dot);
      case TemplateNode.Jump(Flow flow) -> flow;
      case TemplateNode.Include(String name, Term inner) -> {
        Parser.Body body = template.tree().others().get(name);
        if (body == null) {
          throw new TemplateException("template '" + name + "' is not defined");
        }
        yield write(body, evaluate(inner, dot));
      }
    };
  }

  private Flow append(String text) {
    out.append(text);
    return Flow.NEXT;
  }

  private Flow choose(List<TemplateNode.Alternative> alternatives, Object dot) {
    for (TemplateNode.Alternative alternative : alternatives) {
      Object value = evaluate(alternative.condition(), dot);
      if (TemplateValues.isTrue(value)) {
        return write(alternative.nodes(), alternative.isWith() ? value : dot);
      }
    }
    return Flow.NEXT;
  }

  private Flow repeat(TemplateNode.Loop loop, Object dot) {
    Object elements = evaluate(loop.elements(), dot);
    // A range's variables are also visible in its else branch.
    variables[loop.element()] = elements;
    if (!TemplateValues.isTrue(elements) || (elements instanceof Long count && count < 0)) {
      return write(loop.otherwise(), dot);
    }
    switch (elements) {
      case Long count -> {
        for (long i = 0; i < count && runIteration(loop, i, i); i++) {}
      }
      case List<?> list -> {
        for (int i = 0; i < list.size() && runIteration(loop, (long) i, list.get(i)); i++) {}
      }
      case Map<?, ?> map -> {
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          if (!runIteration(loop, entry.getKey(), entry.getValue())) {
            break;
          }
        }
      }
      default ->
          throw new TemplateException("range can't iterate over " + TemplateValues.type(elements));
    }
    return Flow.NEXT;
  }

  private boolean runIteration(TemplateNode.Loop loop, Object key, Object element) {
    variables[loop.key()] = key;
    variables[loop.element()] = element;
    return write(loop.nodes(), element) != Flow.BREAK;
  }

  private Object evaluate(Term term, Object dot) {
    enter();
    Object value =
        switch (term) {
          case Term.Constant(Object constant) -> constant;
          case Term.Dot _ -> dot;
          case Term.Variable(int variable) -> variables[variable];
          case Term.Assignment(int variable, Term of) -> {
            variables[variable] = evaluate(of, dot);
            yield variables[variable];
          }
          case Term.Member(Term of, TemplateFunction member, int sourceOffset) -> {
            Object owner = of instanceof Term.Dot ? dot : evaluate(of, dot);
            yield owner instanceof Map<?, ?> map
                ? TemplateValues.element(map, member.name())
                : call(member, new Object[] {owner}, sourceOffset);
          }
          case Term.Call(TemplateFunction function, List<Term> arguments, int sourceOffset) ->
              call(function, evaluate(arguments, dot), sourceOffset);
          case Term.Decision(boolean isTrue, List<Term> values) -> decide(isTrue, values, dot);
          case Term.Invalid(String problem) -> throw new TemplateException(problem);
        };
    depth--;
    return value;
  }

  private Object[] evaluate(List<Term> terms, Object dot) {
    Object[] values = new Object[terms.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = evaluate(terms.get(i), dot);
    }
    return values;
  }

  private Object decide(boolean isDecidedByTrue, List<Term> terms, Object dot) {
    Object value = TemplateValues.NIL;
    for (Term term : terms) {
      value = evaluate(term, dot);
      if (TemplateValues.isTrue(value) == isDecidedByTrue) {
        break;
      }
    }
    return value;
  }

  /** Calls a function. As in Go, any exception from it only fails the template. */
  private Object call(TemplateFunction function, Object[] arguments, int sourceOffset) {
    try {
      Object result = function.body().call(new Arguments(arguments, this));
      long characters = length(result);
      BoundedStringBuilder.require(characters);
      for (Object argument : arguments) {
        characters += length(argument);
      }
      spend(characters / CHARACTERS_PER_STEP);
      return result;
    } catch (RuntimeException e) {
      String position = SyntaxException.position(template.text(), sourceOffset);
      throw new TemplateException(position + ": " + function.name() + ": " + e.getMessage());
    }
  }

  private static int length(Object value) {
    return value instanceof String text ? text.length() : 0;
  }

  /** Formats a value as an action prints it. */
  String text(Object value) {
    if (value instanceof String text) {
      return text;
    }
    String printed = TemplateValues.NIL.equals(value) ? "<no value>" : GoFormat.printed(value);
    spend(printed.length() / CHARACTERS_PER_STEP);
    return printed;
  }

  Object context() {
    return context;
  }

  TimeLayouts timeLayouts() {
    return template.timeLayouts();
  }
}
