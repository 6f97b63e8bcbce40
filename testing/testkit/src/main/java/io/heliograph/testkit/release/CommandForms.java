package io.heliograph.testkit.release;

import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Lists the ways to invoke a command, for compatibility checks. Maps each form to its option's
 * default value, if any.
 */
public final class CommandForms {

  /** The maximum number of arguments listed for a variadic parameter. */
  private static final int ARGUMENTS_MAX = 3;

  private final SortedMap<String, String> forms = new TreeMap<>();

  private CommandForms() {}

  /** Returns the forms of a command and its subcommands. */
  public static SortedMap<String, String> of(CommandLine command) {
    CommandForms all = new CommandForms();
    all.add(command.getCommandSpec());
    return all.forms;
  }

  private void add(CommandSpec command) {
    String name = command.qualifiedName();
    if (command.subcommands().isEmpty()) {
      addArguments(name, command.positionalParameters());
    }
    for (OptionSpec option : command.options()) {
      for (String optionName : option.names()) {
        addOption(name + " " + optionName, option);
      }
    }
    command.subcommands().values().forEach(subcommand -> add(subcommand.getCommandSpec()));
  }

  /** Adds a form for each accepted number of arguments, and for each value of an enum parameter. */
  private void addArguments(String command, List<PositionalParamSpec> parameters) {
    int minCount = parameters.stream().mapToInt(parameter -> parameter.arity().min()).sum();
    int max =
        parameters.stream()
            .mapToInt(parameter -> Math.min(ARGUMENTS_MAX, parameter.arity().max()))
            .sum();
    for (int count = minCount; count <= max; count++) {
      forms.put(command + " ARGUMENT".repeat(count), "");
    }
    for (PositionalParamSpec parameter : parameters) {
      for (String word : words(parameter)) {
        forms.put(command + " " + word, "");
      }
    }
  }

  private void addOption(String name, OptionSpec option) {
    if (option.arity().min() == 0) {
      forms.put(name, "");
    }
    if (option.arity().max() > 0) {
      forms.put(name + " VALUE", declaredDefault(option));
    }
    for (String word : words(option)) {
      forms.put(name + " " + word, "");
    }
  }

  private static List<String> words(ArgSpec argument) {
    Object[] constants = argument.type().getEnumConstants();
    return constants == null
        ? List.of()
        : List.of(constants).stream()
            .map(constant -> constant.toString().toLowerCase(Locale.ROOT))
            .toList();
  }

  /** Returns the default as declared, without expanding environment variables. */
  private static String declaredDefault(OptionSpec option) {
    String declared = option.defaultValueString(false);
    return declared.equals("null") ? "" : declared;
  }
}
