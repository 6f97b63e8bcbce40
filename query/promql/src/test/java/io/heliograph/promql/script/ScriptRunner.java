package io.heliograph.promql.script;

import io.heliograph.promql.engine.QueryEvaluation;
import io.heliograph.promql.evaluation.EvaluationBudget;
import io.heliograph.promql.evaluation.EvaluationException;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.PromqlQuery;
import io.heliograph.promql.evaluation.PromqlResult;
import io.heliograph.promql.script.Script.Command;
import io.heliograph.promql.series.MemorySeries;
import io.heliograph.promql.series.SeriesSource;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.Parser;
import io.heliograph.promql.syntax.Printer;
import io.heliograph.syntax.SyntaxException;
import io.heliograph.testkit.ThirdPartyData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs scripts. Instant queries must give what is expected in the middle of a range as well, and at
 * any time once their selectors have a fixed one.
 */
public final class ScriptRunner {

  /** Functions whose value depends on the first or last time of the query. */
  private static final Pattern OF_RANGE = Pattern.compile("\\b(?:start|end|range|step)\\(\\)");

  /** Functions whose value depends on the time of evaluation, besides those. */
  private static final Pattern OF_TIME =
      Pattern.compile(
          "\\b(?:days_in_month|day_of_\\w+|hour|minute|month|year|time|timestamp|predict_linear)\\(");

  private static final long MINUTE = 60_000;

  private final List<String> failures = new ArrayList<>();
  private final MemorySeries series = new MemorySeries();
  private final SeriesSource source;
  private int evaluations;

  /**
   * @param view presents the loaded series to the engine
   */
  public ScriptRunner(UnaryOperator<SeriesSource> view) {
    this.source = view.apply(series);
  }

  /** Queries with unexpected results, with their file and line. */
  public List<String> failures() {
    return failures;
  }

  /** Number of queries that were run, not counting their other times. */
  public int evaluations() {
    return evaluations;
  }

  /** Runs Prometheus's own scripts; skips the test if they are not installed. */
  public void runUpstream() throws IOException {
    try (Stream<Path> files = Files.list(ThirdPartyData.resolve("conformance/promql"))) {
      for (Path file : files.filter(path -> path.toString().endsWith(".test")).sorted().toList()) {
        run(file);
      }
    }
  }

  void run(Path file) throws IOException {
    series.clear();
    for (Command command : Script.read(file)) {
      switch (command) {
        case Command.Clear clear -> series.clear();
        case Command.Load load -> new Loader(series, load).run();
        case Command.Evaluate evaluate -> {
          evaluations++;
          check(evaluate)
              .ifPresent(wrong ->
                  failures.add(evaluate.place() + ": " + evaluate.query() + "\n    " + wrong));
        }
      }
    }
  }

  /** Describes the mismatch, if any. */
  private Optional<String> check(Command.Evaluate command) {
    Expectation expectation = new Expectation(command);
    series.reportResets(command.query().startsWith("histogram_count("));
    Expr expression;
    PromqlResult queryResult;
    try {
      expression = Parser.parse(command.query());
      queryResult = runQuery(command.query(), expression, command.steps());
    } catch (SyntaxException | EvaluationException e) {
      return expectation.check(e);
    }
    Optional<String> wrong = expectation.check(queryResult, command.steps());
    boolean isOfAnyTime =
        command.steps().count() == 1
            && expectation.isOfSteps()
            && !OF_RANGE.matcher(command.query()).find();
    return wrong.isPresent() || !isOfAnyTime
        ? wrong
        : checkInRange(command, expression, expectation)
            .or(() -> checkAtOtherTimes(command, expression, expectation));
  }

  private Optional<String> checkInRange(
      Command.Evaluate command, Expr expression, Expectation expectation) {
    long time = command.steps().start();
    EvaluationSteps steps = EvaluationSteps.between(time - MINUTE, time + MINUTE, MINUTE);
    return expectation.isOrdered()
        ? Optional.empty()
        : expectation
            .checkStep(runQuery(command.query(), expression, steps).value(), 1)
            .map(wrong -> "in a range: " + wrong);
  }

  private Optional<String> checkAtOtherTimes(
      Command.Evaluate command, Expr expression, Expectation expectation) {
    long time = command.steps().start();
    if (OF_TIME.matcher(command.query()).find()) {
      return Optional.empty();
    }
    // Shards parse the text of a query.
    String fixed = Printer.print(FixedTimes.at(time, expression));
    return Stream.of(-10 * time - 1_000, 0L, time / 5, 10 * time + 1_000)
        .map(other ->
            expectation
                .checkStep(
                    runQuery(fixed, Parser.parse(fixed), EvaluationSteps.at(other)).value(), 0)
                .map(wrong -> "with a fixed time, at " + other + " ms: " + wrong))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private PromqlResult runQuery(String query, Expr expression, EvaluationSteps steps) {
    return QueryEvaluation.evaluate(
        new PromqlQuery(
            query,
            expression,
            steps,
            source,
            PromqlQuery.Settings.DEFAULT,
            EvaluationBudget.UNLIMITED));
  }
}
