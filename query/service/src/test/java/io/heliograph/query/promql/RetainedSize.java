package io.heliograph.query.promql;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Adds up the objects that are reachable from a root, with 12-byte headers and 4-byte references.
 */
final class RetainedSize {

  private static final Map<Class<?>, Integer> WIDTHS =
      Map.of(byte.class, 1, boolean.class, 1, long.class, 8, double.class, 8);

  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

  static long of(Object root) {
    return new RetainedSize().visit(root);
  }

  private long visit(@Nullable Object object) {
    if (object == null || object instanceof Enum<?> || !seen.add(object)) {
      return 0;
    }
    Class<?> type = object.getClass();
    if (type.getName().startsWith("io.heliograph")) {
      return 12
          + Arrays.stream(type.getDeclaredFields())
              .filter(field -> !Modifier.isStatic(field.getModifiers()))
              .mapToLong(field -> field(object, field))
              .sum();
    }
    // The fields of the JDK's classes are not accessible.
    return switch (object) {
      case String text -> 40L + text.length();
      case Object[] array -> 16 + elements(Arrays.asList(array));
      case Collection<?> all -> 40 + elements(all);
      case Map<?, ?> map -> 48 + 32L * map.size() + elements(map.keySet()) + elements(map.values());
      default -> 16 + (type.isArray() ? width(type.componentType()) * Array.getLength(object) : 0);
    };
  }

  private long elements(Collection<?> all) {
    return 4L * all.size() + all.stream().mapToLong(this::visit).sum();
  }

  private long field(Object object, Field field) {
    try {
      field.setAccessible(true);
      return width(field.getType())
          + (field.getType().isPrimitive() ? 0 : visit(field.get(object)));
    } catch (IllegalAccessException e) {
      throw new LinkageError(field.toString(), e);
    }
  }

  private static long width(Class<?> type) {
    return WIDTHS.getOrDefault(type, 4);
  }
}
