package io.heliograph.cli.tool;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Maps;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.text.Link;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * A command as a tool that a language model can call. The command builds the request and prints the
 * result. The tool lists the options that a model may set, and all others are out of its reach.
 * Thread-safe once it has been declared.
 *
 * <pre>{@code
 * new Tool("list_pods", PodsCommand::new, "Shows a service's pods.")
 *     .required("service", "SERVICE")  // the parameter with this label
 *     .options("environment", "until") // --environment and --until
 *     .limit(20, 1_000);
 * }</pre>
 */
public final class Tool {

  static final String MAX_BYTES = "max_bytes";
  static final String TEAM = "team";

  /** In {@code list_hosts}, "namespace" is the Kubernetes namespace of a pod. */
  static final String NAMESPACE = "service_namespace";

  private static final String LIMIT = "limit";

  /**
   * A command that the tool runs.
   *
   * @param title the title of its part of the result; empty for none
   * @param presets the values of options, unless an argument sets them
   */
  private record Step(
      String title, Function<Environment, ServerCommand> command, Map<String, Object> presets) {}

  private final String name;
  private final String description;
  private final List<Step> steps = new ArrayList<>();
  private final Map<String, Argument> arguments = new LinkedHashMap<>();
  private final List<String> required = new ArrayList<>();
  private int limitDefault;
  private int limitMax;
  private boolean isReadOnly = true;

  /**
   * @param description tells the model when to use the tool, what it returns, and the meaning of
   *     each argument that its name does not explain
   */
  public Tool(String name, Function<Environment, ServerCommand> command, String description) {
    this.name = name;
    this.description = description;
    steps.add(new Step("", command, new LinkedHashMap<>()));
  }

  /** Runs another command with the same arguments, and adds its result under a title. */
  public Tool then(String title, Function<Environment, ServerCommand> command) {
    steps.add(new Step(title, command, new LinkedHashMap<>()));
    return this;
  }

  /** Sets an option of the last command. */
  public Tool preset(String option, Object value) {
    steps.getLast().presets().put(option, value);
    return this;
  }

  /** Adds arguments that are named like their options: {@code all_teams} for --all-teams. */
  public Tool options(String... names) {
    for (String one : names) {
      arguments.put(one, new Argument.Single("--" + one.replace('_', '-')));
    }
    return this;
  }

  /** Adds an argument for an option of another name, or for the parameter with this label. */
  public Tool optional(String argument, String option) {
    arguments.put(argument, new Argument.Single(option));
    return this;
  }

  public Tool required(String argument, String option) {
    required.add(argument);
    return optional(argument, option);
  }

  public Tool repeated(String argument, String option) {
    arguments.put(argument, new Argument.Repeated(option));
    return this;
  }

  /** See {@link Argument.Choice}. */
  public Tool choice(String argument, String... choices) {
    arguments.put(argument, new Argument.Choice(List.of(choices)));
    return this;
  }

  public Tool range() {
    return options("since", "until");
  }

  /** Adds the arguments that narrow a call to one namespace or team. */
  public Tool filter() {
    return optional(NAMESPACE, "--namespace").options(TEAM);
  }

  /**
   * Adds the argument {@code limit}, for the rows of each list and for the command's --limit, if it
   * has one. A model's context needs less than the API allows.
   */
  public Tool limit(int fallback, int max) {
    limitDefault = fallback;
    limitMax = max;
    return this;
  }

  /** Marks a tool that changes something. */
  public Tool changing() {
    isReadOnly = false;
    return this;
  }

  public String name() {
    return name;
  }

  public String description() {
    return description;
  }

  public boolean isReadOnly() {
    return isReadOnly;
  }

  /** The JSON Schema of the arguments. */
  public Map<String, Object> schema() {
    CommandSpec command = spec(steps.getFirst().command().apply(Environment.ofProcess()));
    Map<String, Object> properties =
        new LinkedHashMap<>(Maps.transformValues(arguments, argument -> argument.schema(command)));
    counts().forEach(count -> properties.put(count, Map.of("type", "integer")));
    return required.isEmpty()
        ? Map.of("type", "object", "properties", properties)
        : Map.of("type", "object", "properties", properties, "required", required);
  }

  private List<String> counts() {
    return limitMax > 0 ? List.of(LIMIT, MAX_BYTES) : List.of(MAX_BYTES);
  }

  /**
   * Runs the commands.
   *
   * @param given the parsed JSON arguments, by name; one that is null or blank counts as absent
   * @throws BadArgumentException if an argument is invalid
   * @throws CommandLine.ParameterException if a command rejects its options
   */
  BoundedPage run(Map<String, Object> given, Environment environment, Links links) {
    Map<String, Object> values =
        Maps.filterValues(given, v -> v != null && !v.toString().isBlank());
    checkNames(values);
    int limit = limitMax > 0 ? count(values, LIMIT, limitDefault, limitMax) : Integer.MAX_VALUE;
    BoundedPage page =
        new BoundedPage(
            count(values, MAX_BYTES, BoundedPage.DEFAULT_BYTES, BoundedPage.MAX_BYTES),
            limit,
            arguments.containsKey(TEAM),
            link -> links.absolute(filtered(link, values)));
    for (Step step : steps) {
      ServerCommand command = step.command().apply(environment);
      CommandSpec spec = spec(command);
      step.presets().forEach((option, value) -> new Argument.Single(option).set(spec, value));
      if (limitMax > 0) {
        Optional.ofNullable(spec.findOption("--limit")).ifPresent(one -> one.setValue(limit));
      }
      arguments.keySet().stream()
          .filter(values::containsKey)
          .forEach(argument -> set(spec, argument, values));
      if (!step.title().isEmpty()) {
        page.title(step.title());
      }
      command.runAsTool(page);
    }
    return page;
  }

  private static CommandSpec spec(ServerCommand command) {
    return new CommandLine(command).getCommandSpec();
  }

  /** A misspelled argument must not be ignored, or the result would answer another question. */
  private void checkNames(Map<String, Object> values) {
    List<String> known = new ArrayList<>(arguments.keySet());
    known.addAll(counts());
    for (String argument : values.keySet()) {
      if (!known.contains(argument)) {
        throw new BadArgumentException(
            argument, "unknown argument (expected: " + String.join(", ", known) + ")");
      }
    }
    for (String argument : required) {
      if (!values.containsKey(argument)) {
        throw new BadArgumentException(argument, "missing (expected: a string)");
      }
    }
    if (values.containsKey(NAMESPACE) && values.containsKey(TEAM)) {
      throw new BadArgumentException(TEAM, "give only one of " + NAMESPACE + " and " + TEAM);
    }
  }

  private void set(CommandSpec command, String argument, Map<String, Object> values) {
    try {
      requireNonNull(arguments.get(argument)).set(command, requireNonNull(values.get(argument)));
    } catch (IllegalArgumentException e) {
      throw new BadArgumentException(argument, String.valueOf(e.getMessage()));
    }
  }

  /** Returns an integer argument from 1 to {@code max}, or {@code fallback} if it is absent. */
  private static int count(Map<String, Object> values, String name, int fallback, int max) {
    Object value = values.getOrDefault(name, fallback);
    if (value instanceof Number number
        && number.doubleValue() == number.intValue()
        && number.intValue() >= 1
        && number.intValue() <= max) {
      return number.intValue();
    }
    throw new BadArgumentException(name, value + " (expected: 1 to " + max + ")");
  }

  private static Link filtered(Link link, Map<String, Object> values) {
    return link.with("ns", values.getOrDefault(NAMESPACE, "").toString().strip())
        .with("team", values.getOrDefault(TEAM, "").toString().strip());
  }
}
