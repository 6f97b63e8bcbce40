package io.heliograph.cli.tool;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/**
 * An argument of a tool, and how it sets the options of a command. Immutable.
 *
 * <p>A value is assigned to its option, and never parsed as a command line. So {@code --pprof=x} or
 * {@code @/etc/passwd} in a model's query is only text to search for.
 */
sealed interface Argument {

  /** The argument's JSON Schema. */
  Map<String, Object> schema(CommandSpec command);

  /**
   * @param value the parsed JSON value
   * @throws IllegalArgumentException if the value is invalid
   */
  void set(CommandSpec command, Object value);

  /**
   * An argument with the type of its option. If the option takes several values, the argument has
   * them separated by spaces, as a query does.
   *
   * @param option an option such as {@code --since}, or a parameter's label such as {@code ID}
   */
  record Single(String option) implements Argument {

    @Override
    public Map<String, Object> schema(CommandSpec command) {
      Class<?> type = find(command, option).auxiliaryTypes()[0];
      return type.isEnum()
          ? Map.of("type", "string", "enum", names(type))
          : Map.of("type", jsonType(type));
    }

    @Override
    public void set(CommandSpec command, Object value) {
      ArgSpec spec = find(command, option);
      if (value instanceof List || value instanceof Map) {
        throw invalid(value, "one value");
      }
      String text = value.toString().strip();
      if (spec.isMultiValue()) {
        spec.setValue(Arrays.stream(text.split(" ")).map(word -> parse(spec, word)).toList());
      } else if (command.negatedOptionsMap().containsKey(option)) {
        spec.setValue(parse(spec, text).equals(false));
      } else {
        spec.setValue(parse(spec, text));
      }
    }
  }

  /** An array of strings for a repeatable option. */
  record Repeated(String option) implements Argument {

    @Override
    public Map<String, Object> schema(CommandSpec command) {
      return Map.of("type", "array", "items", new Single(option).schema(command));
    }

    @Override
    public void set(CommandSpec command, Object value) {
      ArgSpec spec = find(command, option);
      List<?> values = value instanceof List<?> list ? list : List.of(value);
      spec.setValue(values.stream().map(one -> parse(spec, String.valueOf(one))).toList());
    }
  }

  /**
   * An argument that selects a flag. With the choices {@code newest} and {@code --longest}, the
   * value "longest" sets that flag, and "newest" sets none.
   */
  record Choice(List<String> choices) implements Argument {

    @Override
    public Map<String, Object> schema(CommandSpec command) {
      return Map.of("type", "string", "enum", values());
    }

    @Override
    public void set(CommandSpec command, Object value) {
      if (choices.contains("--" + value)) {
        find(command, "--" + value).setValue(true);
      } else if (!values().contains(value.toString())) {
        throw invalid(value, String.join(" or ", values()));
      }
    }

    private List<String> values() {
      return choices.stream().map(choice -> choice.replace("--", "")).toList();
    }
  }

  private static ArgSpec find(CommandSpec command, String option) {
    ArgSpec found =
        command.optionsMap().getOrDefault(option, command.negatedOptionsMap().get(option));
    return found != null
        ? found
        : command.positionalParameters().stream()
            .filter(parameter -> parameter.paramLabel().equals(option))
            .findFirst()
            .orElseThrow(() -> new IllegalStateException(command.name() + " has no " + option));
  }

  /** There is no JSON type for a path, so that no tool can name a local file. */
  private static String jsonType(Class<?> type) {
    if (type == String.class || type == Duration.class) {
      return "string";
    }
    if (type == boolean.class || type == Boolean.class) {
      return "boolean";
    }
    if (type == double.class) {
      return "number";
    }
    if (type == int.class || type == Integer.class) {
      return "integer";
    }
    throw new IllegalStateException("a tool cannot have an argument of " + type);
  }

  private static Object parse(ArgSpec spec, String text) {
    for (ITypeConverter<?> converter : spec.converters()) {
      try {
        return converter.convert(text);
      } catch (Exception e) {
        throw new IllegalArgumentException(e.getMessage(), e);
      }
    }
    Class<?> type = spec.auxiliaryTypes()[0];
    if (type.isEnum()) {
      int index = names(type).indexOf(text);
      if (index < 0) {
        throw invalid(text, String.join(" or ", names(type)));
      }
      return type.getEnumConstants()[index];
    }
    return switch (jsonType(type)) {
      case "boolean" ->
          switch (text) {
            case "true", "false" -> Boolean.valueOf(text);
            default -> throw invalid(text, "true or false");
          };
      case "number" -> Double.valueOf(text);
      case "integer" -> Integer.valueOf(text);
      default -> text;
    };
  }

  private static List<String> names(Class<?> type) {
    return Arrays.stream(type.getEnumConstants()).map(Object::toString).toList();
  }

  private static IllegalArgumentException invalid(Object value, String expected) {
    return new IllegalArgumentException("'" + value + "' (expected: " + expected + ")");
  }
}
