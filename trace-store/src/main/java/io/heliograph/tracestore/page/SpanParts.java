package io.heliograph.tracestore.page;

import com.google.common.collect.Sets;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.filter.Field;
import io.heliograph.tracestore.span.SpanField;
import io.heliograph.wire.trace.SamplingWeight;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The parts of spans that a reader needs besides their intrinsic fields, resource and scope. A copy
 * may omit the others, which are most of its cost. Immutable.
 *
 * @param attributeKeys the keys of the needed span attributes; absent if all are needed
 */
public record SpanParts(Optional<Set<String>> attributeKeys, boolean hasEvents, boolean hasLinks) {
  public static final SpanParts ALL = new SpanParts(Optional.empty(), true, true);

  /** The parts in which the fields are stored. */
  public static SpanParts of(Collection<Field> fields) {
    Set<String> keys = new HashSet<>();
    Set<Level> levels = EnumSet.noneOf(Level.class);
    for (Field field : fields) {
      switch (field) {
        case Field.Attribute attribute -> {
          levels.addAll(attribute.levels());
          if (attribute.levels().contains(Level.ITEM)) {
            keys.add(attribute.name());
          }
        }
        case Field.Intrinsic(String name) -> {
          switch (SpanField.of(name)) {
            case EVENT_NAME, EVENT_TIME -> levels.add(Level.EVENT);
            case LINK_TRACE_ID, LINK_SPAN_ID -> levels.add(Level.LINK);
            default -> {}
          }
        }
      }
    }
    return new SpanParts(
        Optional.of(Set.copyOf(keys)), levels.contains(Level.EVENT), levels.contains(Level.LINK));
  }

  /** Adds the attributes that can state a span's sampling weight. */
  public SpanParts withWeights() {
    return new SpanParts(
        attributeKeys.map(keys -> Set.copyOf(Sets.union(keys, SamplingWeight.KEYS))),
        hasEvents,
        hasLinks);
  }
}
