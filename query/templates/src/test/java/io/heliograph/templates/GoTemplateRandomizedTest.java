package io.heliograph.templates;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.templates.TemplateNode.Flow;
import io.heliograph.testkit.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Random templates match a reference model; corrupt ones are parsed or rejected. */
class GoTemplateRandomizedTest {

  private static final int ROUNDS = 2_000;
  private static final long DATA = 7;
  private static final Dialect DIALECT =
      Dialect.of(
          List.of(TemplateFunction.of("add", 2, a -> (long) a.value(0) + (long) a.value(1))),
          Map.of(),
          false);

  private static final String[] PIECES = {
    "{{",
    "}}",
    "{{-",
    "-}}",
    "{{ end }}",
    "{{ else }}",
    "{{ break }}",
    "{{ range 9 }}",
    "(",
    ")",
    "|",
    " | not",
    ",",
    ":=",
    "=",
    "$",
    "$v0",
    ".",
    ".a",
    " ",
    "\n",
    "\"",
    "`",
    "'",
    "\\",
    "nil",
    "-1",
    "1e9",
    "0x",
    "/*",
    "*/",
    "{{ define \"t\" }}",
    "{{ template \"t\" . }}",
    "if",
    "with",
    "printf \"%5.1f%x\" ",
    "index",
    "slice",
    "len",
    "\u00e9",
    "\u0000",
    "99999999999999999999"
  };

  /** The effect of a template part on the variables and the output. */
  private interface Model {
    Flow write(Map<String, Long> variables, long dot, StringBuilder out);
  }

  private record Part(String source, Model model) {}

  private interface Calculation {
    long of(Map<String, Long> variables, long dot);
  }

  private record Value(String source, Calculation result) {}

  private final SplittableRandom random = Seeds.random("GoTemplateRandomizedTest");
  private final List<String> names = new ArrayList<>();
  private int loops;

  private Value value(int depth) {
    int small = random.nextInt(4);
    return switch (random.nextInt(depth > 0 ? 5 : 3)) {
      case 0 -> new Value("" + small, (variables, dot) -> small);
      case 1 -> new Value(".", (variables, dot) -> dot);
      case 2 -> {
        String name = names.isEmpty() ? "$" : names.get(random.nextInt(names.size()));
        yield new Value(name, (variables, dot) -> variables.getOrDefault(name, DATA));
      }
      case 3 -> {
        Value left = value(depth - 1);
        Value right = value(depth - 1);
        String source = "(%s | add %s)".formatted(left.source, right.source);
        yield new Value(
            source,
            (variables, dot) -> left.result.of(variables, dot) + right.result.of(variables, dot));
      }
      default -> {
        Value first = value(depth - 1);
        Value other = value(depth - 1);
        String source = "(or %s %s)".formatted(first.source, other.source);
        yield new Value(
            source,
            (variables, dot) ->
                first.result.of(variables, dot) != 0
                    ? first.result.of(variables, dot)
                    : other.result.of(variables, dot));
      }
    };
  }

  private Part parts(int depth) {
    int outer = names.size();
    List<Part> parts = new ArrayList<>();
    for (int count = random.nextInt(1, 4); count > 0; count--) {
      parts.add(part(depth));
    }
    names.subList(outer, names.size()).clear();
    StringBuilder source = new StringBuilder();
    parts.forEach(part -> source.append(part.source));
    return new Part(
        source.toString(),
        (variables, dot, out) -> {
          Flow flow = Flow.NEXT;
          for (int i = 0; i < parts.size() && flow == Flow.NEXT; i++) {
            flow = parts.get(i).model.write(variables, dot, out);
          }
          return flow;
        });
  }

  private Part part(int depth) {
    return switch (random.nextInt(depth > 0 ? 7 : 4)) {
      case 0 -> new Part("{a} ", (variables, dot, out) -> written(out, "{a} "));
      case 1 -> {
        Value value = value(2);
        yield new Part(
            "{{" + value.source + "}}",
            (variables, dot, out) -> written(out, "" + value.result.of(variables, dot)));
      }
      case 2 -> assignment();
      case 3 -> {
        Flow flow = random.nextBoolean() ? Flow.BREAK : Flow.CONTINUE;
        yield loops == 0
            ? new Part("{{/* } */}}", (variables, dot, out) -> Flow.NEXT)
            : new Part(flow == Flow.BREAK ? "{{break}}" : "{{continue}}", (v, d, o) -> flow);
      }
      case 4 -> choice(depth, "if");
      case 5 -> choice(depth, "with");
      default -> loop(depth);
    };
  }

  private static Flow written(StringBuilder out, String text) {
    out.append(text);
    return Flow.NEXT;
  }

  private Part assignment() {
    Value value = value(2);
    boolean isNew = names.isEmpty() || random.nextBoolean();
    String name = isNew ? "$v" + names.size() : names.get(random.nextInt(names.size()));
    if (isNew) {
      names.add(name);
    }
    return new Part(
        "{{ %s %s %s }}".formatted(name, isNew ? ":=" : "=", value.source),
        (variables, dot, out) -> {
          variables.put(name, value.result.of(variables, dot));
          return Flow.NEXT;
        });
  }

  private Part choice(int depth, String keyword) {
    Value condition = value(1);
    Part then = parts(depth - 1);
    Part otherwise = parts(depth - 1);
    return new Part(
        "{{%s %s}}%s{{else}}%s{{end}}"
            .formatted(keyword, condition.source, then.source, otherwise.source),
        (variables, dot, out) -> {
          long value = condition.result.of(variables, dot);
          return value == 0
              ? otherwise.model.write(variables, dot, out)
              : then.model.write(variables, keyword.equals("with") ? value : dot, out);
        });
  }

  private Part loop(int depth) {
    int count = random.nextInt(4);
    String name = "$v" + names.size();
    names.add(name);
    loops++;
    Part body = parts(depth - 1);
    loops--;
    names.removeLast();
    return new Part(
        "{{range %s := %d}}%s{{end}}".formatted(name, count, body.source),
        (variables, dot, out) -> {
          Flow flow = Flow.NEXT;
          for (long i = 0; i < count && flow != Flow.BREAK; i++) {
            variables.put(name, i);
            flow = body.model.write(variables, i, out);
          }
          return Flow.NEXT;
        });
  }

  @Test
  void template_outputMatchesItsModel() {
    for (int round = 0; round < ROUNDS; round++) {
      Part template = parts(4);
      StringBuilder expected = new StringBuilder();
      template.model.write(new HashMap<>(), DATA, expected);
      assertThat(GoTemplate.parse(template.source, DIALECT).expand(DATA, ""))
          .as(template.source)
          .isEqualTo(expected.toString());
    }
  }

  /** No other exception is thrown, nothing takes long, and the error gives the position. */
  @Test
  void corruptTemplate_isExpandedOrRejected() {
    for (int round = 0; round < 2 * ROUNDS; round++) {
      StringBuilder text = new StringBuilder(parts(3).source);
      for (int change = random.nextInt(1, 5); change > 0; change--) {
        int from = random.nextInt(text.length() + 1);
        int to = Math.min(text.length(), from + random.nextInt(4));
        text.replace(from, to, PIECES[random.nextInt(PIECES.length)]);
      }
      requireExpandedOrRejected(text.toString());
    }
  }

  private static void requireExpandedOrRejected(String text) {
    GoTemplate template;
    try {
      template = GoTemplate.parse(text, DIALECT);
    } catch (TemplateException e) {
      assertThat(e).as(text).hasMessageMatching("(?s)[0-9]+:[0-9]+: .+");
      return;
    }
    try {
      assertThat(template.expand(DATA, "")).isNotNull();
    } catch (TemplateException e) {
      assertThat(e.getMessage()).as(text).isNotBlank();
    }
  }
}
