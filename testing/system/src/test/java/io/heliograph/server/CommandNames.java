package io.heliograph.server;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Lists commands, their options, and the words that these take. Stateless. */
final class CommandNames {

  private CommandNames() {}

  /** Returns names such as {@code heliograph logs --output=json}, also of the subcommands. */
  static Set<String> of(CommandLine line) {
    CommandSpec command = line.getCommandSpec();
    String prefix = command.qualifiedName() + " ";
    Set<String> names = new HashSet<>();
    command
        .positionalParameters()
        .forEach(parameter -> words(parameter).forEach(word -> names.add(prefix + word)));
    for (OptionSpec option : command.options()) {
      for (String name : option.names()) {
        if (option.arity().min() == 0) {
          names.add(prefix + name);
        }
        if (option.arity().max() > 0) {
          names.add(prefix + name + "=");
        }
        words(option).forEach(word -> names.add(prefix + name + "=" + word));
      }
    }
    command
        .subcommands()
        .forEach((name, subcommand) -> {
          names.add(prefix + name);
          names.addAll(of(subcommand));
        });
    return names;
  }

  private static List<String> words(ArgSpec argument) {
    Object[] constants = argument.type().getEnumConstants();
    return constants == null
        ? List.of()
        : Stream.of(constants).map(word -> word.toString().toLowerCase(Locale.ROOT)).toList();
  }
}
