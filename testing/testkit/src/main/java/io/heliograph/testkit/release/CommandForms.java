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

/** How commands can be called: every form as a name, an option with its default as its meaning. */
public final class CommandForms {

  /** Of arguments without a bound this many are tried. */
  private static final int ARGUMENTS_MAX = 3;

  private final SortedMap<String, String> forms = new TreeMap<>();

  private CommandForms() {}

  /** The forms of a command and all that it contains. */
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
    command.subcommands().values().forEach(contained -> add(contained.getCommandSpec()));
  }

  /** A line for each number of arguments that is taken, and for each word that one must be of. */
  private void addArguments(String command, List<PositionalParamSpec> parameters) {
    int least = parameters.stream().mapToInt(parameter -> parameter.arity().min()).sum();
    int most =
        parameters.stream()
            .mapToInt(parameter -> Math.min(ARGUMENTS_MAX, parameter.arity().max()))
            .sum();
    for (int count = least; count <= most; count++) {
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
      forms.put(name + " VALUE", standard(option));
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

  /** As it is declared: one that comes from the environment names the variable. */
  private static String standard(OptionSpec option) {
    String declared = option.defaultValueString(false);
    return declared.equals("null") ? "" : declared;
  }
}
