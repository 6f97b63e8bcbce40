package io.heliograph.tracestore.catalogue;

import io.heliograph.tracestore.read.ReadOutcome;
import java.util.List;

/**
 * The result of a catalogue query.
 *
 * @param <T> the entry type
 */
public record Listing<T>(List<T> entries, ReadOutcome outcome) {

  public Listing {
    entries = List.copyOf(entries);
  }
}
