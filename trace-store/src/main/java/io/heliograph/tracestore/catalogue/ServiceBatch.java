package io.heliograph.tracestore.catalogue;

import io.heliograph.wire.trace.SpanWork;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Some of a tenant's services, by plain name, so that namesakes are in the same batch. Immutable.
 *
 * @param isRest whether it has all services except those named
 */
public record ServiceBatch(Set<String> names, boolean isRest) {

  public static final ServiceBatch ALL = new ServiceBatch(Set.of(), true);

  boolean contains(String name) {
    return names.contains(name) != isRest;
  }

  /** Returns a selection that also skips the other services. */
  WorkSelection restrict(WorkSelection selection) {
    Set<SpanWork> allWork = EnumSet.allOf(SpanWork.class);
    Map<String, Set<SpanWork>> skipped =
        new HashMap<>(isRest ? selection.skipped() : Map.of("", allWork));
    names.forEach(name -> skipped.put(name, isRest ? allWork : selection.skippedOf(name)));
    return new WorkSelection(selection.corrected(), skipped);
  }
}
