package io.heliograph.templates;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.heliograph.syntax.RegexSize;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;

/**
 * The regular expressions and layouts of times that a template uses, which mostly are the same each
 * time. Thread-safe.
 */
final class Expressions {

  private static final int SIZE_MAX = 100;

  private final ConcurrentMap<String, Pattern> patterns = new ConcurrentHashMap<>();
  private final ConcurrentMap<String, TimeLayout> layouts = new ConcurrentHashMap<>();

  Pattern regex(String expression) {
    return known(patterns, expression, Expressions::compile);
  }

  TimeLayout layout(String layout) {
    return known(layouts, layout, TimeLayout::of);
  }

  private static <T> T known(
      ConcurrentMap<String, T> known, String text, Function<String, T> compile) {
    T compiled = known.get(text);
    if (compiled == null) {
      compiled = compile.apply(text);
      if (known.size() < SIZE_MAX) {
        known.put(text, compiled);
      }
    }
    return compiled;
  }

  private static Pattern compile(String expression) {
    try {
      var _ = RegexSize.parts(expression);
      return Pattern.compile(expression);
    } catch (PatternSyntaxException e) {
      throw new TemplateException("regular expression " + expression + ": " + e.getDescription());
    } catch (IllegalArgumentException e) {
      throw new TemplateException(String.valueOf(e.getMessage()));
    }
  }
}
