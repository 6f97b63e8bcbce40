package io.heliograph.promql.engine;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.heliograph.promql.engine.EvaluationPlan.Evaluation;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.QueryContext;
import io.heliograph.promql.evaluation.SeriesSink;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.ExprType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Caches the series of expressions that occur more than once in a query, unless they are large.
 * Confined to one thread.
 */
final class SubexpressionCache {

  private static final long MAX_BYTES = 16 << 20;

  /** Includes the steps, because an expression's result depends on them. */
  private record Key(String text, EvaluationSteps steps) {}

  private final QueryContext context;
  private final IdentityHashMap<Expr, String> repeated = new IdentityHashMap<>();
  private final Map<Key, List<SeriesValues>> cache = new HashMap<>();

  SubexpressionCache(QueryContext context, Expr root) {
    this.context = context;
    ListMultimap<String, Expr> byKey = ArrayListMultimap.create();
    collect(root, byKey);
    byKey.forEach((key, expression) -> {
      if (byKey.get(key).size() > 1) {
        repeated.put(expression, key);
      }
    });
  }

  private void collect(Expr expression, ListMultimap<String, Expr> byKey) {
    Expr bare = expression.bare();
    List<Expr> equal =
        bare.type() == ExprType.VECTOR ? byKey.get(context.key(bare)) : new ArrayList<>();
    equal.add(bare);
    // A repetition comes from the cache, so its parts are not evaluated again.
    if (equal.size() == 1) {
      bare.parts().forEach(part -> collect(part, byKey));
    }
  }

  boolean isRepeated(Expr bare) {
    return repeated.containsKey(bare);
  }

  /** Emits an expression's cached series, or evaluates the expression. */
  void give(Expr expression, EvaluationSteps steps, Evaluation evaluation, SeriesSink sink) {
    String text = repeated.get(expression);
    if (text == null) {
      evaluation.evaluate(sink);
      return;
    }
    Key key = new Key(text, steps);
    List<SeriesValues> cached = cache.get(key);
    if (cached != null) {
      cached.forEach(sink);
      return;
    }
    SeriesCollector collector = new SeriesCollector();
    evaluation.evaluate(series -> {
      collector.add(series);
      sink.accept(series);
    });
    if (!collector.isTooLarge()) {
      cache.put(key, collector.series);
      collector.series.forEach(context::kept);
    }
  }

  /** Collects series until they exceed the size limit. */
  private static final class SeriesCollector {

    private final List<SeriesValues> series = new ArrayList<>();
    private long bytes;

    void add(SeriesValues next) {
      bytes += next.values().sizeBytes();
      if (isTooLarge()) {
        series.clear();
      } else {
        series.add(next);
      }
    }

    boolean isTooLarge() {
      return bytes > MAX_BYTES;
    }
  }
}
