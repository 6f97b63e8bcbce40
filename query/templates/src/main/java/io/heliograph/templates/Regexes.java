package io.heliograph.templates;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.heliograph.syntax.RegexBudget;
import io.heliograph.syntax.RegexSize;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Caches the compiled regular expressions of templates. All templates share one bounded cache,
 * because a query may have thousands of templates, and a template may compute its expressions.
 * Thread-safe.
 */
final class Regexes {

  static final Regexes SHARED = new Regexes();

  /**
   * @param cost the cost, as computed by {@link RegexSize#cost}
   */
  record Compiled(Pattern pattern, long cost) {}

  private final ConcurrentMap<String, Compiled> cache = new ConcurrentHashMap<>();
  private long cachedCost;

  /**
   * @throws TemplateException if the expression is malformed or too large
   */
  Compiled of(String expression) {
    Compiled compiled = cache.get(expression);
    if (compiled == null) {
      compiled = compile(expression);
      remember(expression, compiled);
    }
    return compiled;
  }

  private synchronized void remember(String expression, Compiled compiled) {
    if (cachedCost + compiled.cost() > RegexBudget.PARTS_MAX) {
      cache.clear();
      cachedCost = 0;
    }
    cache.put(expression, compiled);
    cachedCost += compiled.cost();
  }

  private static Compiled compile(String expression) {
    try {
      return new Compiled(RegexBudget.compile(expression, 0), RegexSize.cost(expression));
    } catch (PatternSyntaxException e) {
      throw new TemplateException("regular expression " + expression + ": " + e.getDescription());
    } catch (IllegalArgumentException e) {
      throw new TemplateException(String.valueOf(e.getMessage()));
    }
  }
}
