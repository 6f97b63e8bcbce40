package io.heliograph.bench.result;

import static java.util.Objects.requireNonNull;

import java.util.List;

/**
 * The result of one benchmark. Immutable.
 *
 * @param name the base name of the result files
 * @param title the human-readable title
 * @param runEnvironment the run's environment
 * @param sections the tables
 */
public record Result(
    String name, String title, RunEnvironment runEnvironment, List<Section> sections) {

  public Result {
    requireNonNull(name, "name");
    requireNonNull(title, "title");
    requireNonNull(runEnvironment, "runEnvironment");
    sections = List.copyOf(sections);
  }
}
