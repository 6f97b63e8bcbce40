package io.heliograph.promql.syntax;

import static io.heliograph.promql.syntax.ExprType.MATRIX;
import static io.heliograph.promql.syntax.ExprType.SCALAR;
import static io.heliograph.promql.syntax.ExprType.STRING;
import static io.heliograph.promql.syntax.ExprType.VECTOR;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A function's signature.
 *
 * @param parameters the parameter types
 * @param optional the number of trailing parameters that are optional
 * @param repetitions the number of additional times that the last parameter may occur
 */
public record PromqlFunction(
    String name, List<ExprType> parameters, int optional, int repetitions, ExprType result) {

  /** The last argument may be repeated without limit. */
  public static final int ANY_NUMBER = Integer.MAX_VALUE;

  private static final int QUANTILES_MAX = 10;

  private static final Map<String, PromqlFunction> ALL = new TreeMap<>();

  static {
    vectors(
        "abs acos acosh asin asinh atan atanh ceil cos cosh deg exp floor ln log10 log2 rad sgn sin"
            + " sinh sqrt tan tanh",
        VECTOR);
    vectors("absent sort sort_desc start_timestamp timestamp", VECTOR);
    vectors(
        "histogram_avg histogram_count histogram_stddev histogram_stdvar histogram_sum", VECTOR);
    vectors(
        "absent_over_time avg_over_time changes count_over_time delta deriv first_over_time idelta"
            + " increase irate last_over_time mad_over_time max_over_time min_over_time"
            + " present_over_time rate resets stddev_over_time stdvar_over_time sum_over_time"
            + " ts_of_first_over_time ts_of_last_over_time ts_of_max_over_time ts_of_min_over_time",
        MATRIX);
    for (String part :
        "day_of_month day_of_week day_of_year days_in_month hour minute month year".split(" ")) {
      add(new PromqlFunction(part, List.of(VECTOR), 1, 0, VECTOR));
    }
    for (String number : "end pi range start step time".split(" ")) {
      add(new PromqlFunction(number, List.of(), 0, 0, SCALAR));
    }
    add("clamp", VECTOR, VECTOR, SCALAR, SCALAR);
    add("clamp_max", VECTOR, VECTOR, SCALAR);
    add("clamp_min", VECTOR, VECTOR, SCALAR);
    add("double_exponential_smoothing", VECTOR, MATRIX, SCALAR, SCALAR);
    add("histogram_fraction", VECTOR, SCALAR, SCALAR, VECTOR);
    add("histogram_quantile", VECTOR, SCALAR, VECTOR);
    add("label_replace", VECTOR, VECTOR, STRING, STRING, STRING, STRING);
    add("max_of", SCALAR, SCALAR, SCALAR);
    add("min_of", SCALAR, SCALAR, SCALAR);
    add("predict_linear", VECTOR, MATRIX, SCALAR);
    add("quantile_over_time", VECTOR, SCALAR, MATRIX);
    add("scalar", SCALAR, VECTOR);
    add("vector", VECTOR, SCALAR);
    add(new PromqlFunction("info", List.of(VECTOR, VECTOR), 1, 0, VECTOR));
    add(new PromqlFunction("round", List.of(VECTOR, SCALAR), 1, 0, VECTOR));
    add(
        new PromqlFunction(
            "histogram_quantiles", List.of(VECTOR, STRING, SCALAR), 0, QUANTILES_MAX - 1, VECTOR));
    add(
        new PromqlFunction(
            "label_join", List.of(VECTOR, STRING, STRING, STRING), 1, ANY_NUMBER, VECTOR));
    add(new PromqlFunction("sort_by_label", List.of(VECTOR, STRING), 1, ANY_NUMBER, VECTOR));
    add(new PromqlFunction("sort_by_label_desc", List.of(VECTOR, STRING), 1, ANY_NUMBER, VECTOR));
  }

  public PromqlFunction {
    parameters = List.copyOf(parameters);
  }

  /** Registers functions of one argument that return a vector. */
  private static void vectors(String names, ExprType parameter) {
    Stream.of(names.split(" ")).forEach(name -> add(name, VECTOR, parameter));
  }

  private static void add(String name, ExprType result, ExprType... parameters) {
    add(new PromqlFunction(name, List.of(parameters), 0, 0, result));
  }

  private static void add(PromqlFunction function) {
    ALL.put(function.name, function);
  }

  /** Looks up a function by its lower-case name, or by its name in Prometheus 2. */
  public static Optional<PromqlFunction> of(String name) {
    String current = name.equals("holt_winters") ? "double_exponential_smoothing" : name;
    return Optional.ofNullable(ALL.get(current));
  }

  /** All functions, sorted by name. */
  public static List<PromqlFunction> all() {
    return new ArrayList<>(ALL.values());
  }

  /** The minimum number of arguments. */
  int argumentsMin() {
    return parameters.size() - optional;
  }

  /** The maximum number of arguments. */
  int argumentsMax() {
    return repetitions == ANY_NUMBER ? ANY_NUMBER : parameters.size() + repetitions;
  }

  /** The type of the argument at a zero-based index. */
  ExprType parameter(int position) {
    return parameters.get(Math.min(position, parameters.size() - 1));
  }
}
