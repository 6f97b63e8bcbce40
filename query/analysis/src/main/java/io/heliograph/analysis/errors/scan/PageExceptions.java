package io.heliograph.analysis.errors.scan;

import com.google.common.collect.Interner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The exceptions of a page, by source. Immutable. */
record PageExceptions(List<Sighting> sightings, List<Recordings> recordings) {

  /**
   * @param sources shares equal sources between pages
   */
  static PageExceptions of(List<ExceptionRow> rows, Interner<GroupSource> sources) {
    Map<GroupSource, List<ExceptionRow>> bySource = new HashMap<>();
    rows.forEach(row -> bySource.computeIfAbsent(row.source(), _ -> new ArrayList<>()).add(row));
    List<Sighting> sightings = new ArrayList<>();
    List<Recordings> recordings = new ArrayList<>();
    bySource.forEach((key, sourceRows) -> {
      GroupSource source = sources.intern(key);
      Sighting sum =
          sourceRows.stream().map(ExceptionRow::sighting).reduce(Sighting::plus).orElseThrow();
      sightings.add(
          new Sighting(
              source, sum.firstUnixNanos(), sum.lastUnixNanos(), sum.message(), sum.wrapperType()));
      recordings.add(
          new Recordings(source, sourceRows.stream().map(ExceptionRow::recording).toList()));
    });
    return new PageExceptions(List.copyOf(sightings), List.copyOf(recordings));
  }
}
