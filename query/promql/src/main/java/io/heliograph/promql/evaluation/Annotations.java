package io.heliograph.promql.evaluation;

import io.heliograph.promql.histogram.MonotonicityRepair;
import io.heliograph.syntax.GoNumbers;
import io.heliograph.syntax.SourceRange;
import io.heliograph.syntax.SyntaxException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The deduplicated warnings and infos of a result. They use the wording of Prometheus, because
 * users search for it. Thread-safe.
 */
public final class Annotations {

  /** A warning or an info, with the summary of its occurrences. */
  public record Note(boolean isWarning, String text, SourceRange place, Details details) {}

  /** The summary of all occurrences of a note. */
  public sealed interface Details {

    Details with(Details later);

    String text();
  }

  /** The occurrences of an annotation. */
  record Occurrences(int count) implements Details {

    /** For notes that do not report a count. */
    static final Occurrences UNCOUNTED = new Occurrences(0);

    @Override
    public Details with(Details later) {
      return later instanceof Occurrences(int more) ? new Occurrences(count + more) : this;
    }

    @Override
    public String text() {
      return count > 1 ? " (" + count + " occurrences)" : "";
    }
  }

  /**
   * The repairs made to classic histograms, and their times.
   *
   * @param first unix milliseconds of the first one
   * @param last unix milliseconds of the last one
   */
  record Repairs(MonotonicityRepair greatest, long first, long last, int count) implements Details {

    @Override
    public Details with(Details later) {
      return later instanceof Repairs that
          ? new Repairs(
              greatest.with(that.greatest),
              Math.min(first, that.first),
              Math.max(last, that.last),
              count + that.count)
          : this;
    }

    @Override
    public String text() {
      return ", from buckets %s to %s, with a max diff of %s, over %d samples from %s to %s"
          .formatted(
              GoNumbers.shortest(greatest.lowestBound()),
              GoNumbers.shortest(greatest.highestBound()),
              GoNumbers.rounded(greatest.greatestDrop(), 2),
              count,
              Instant.ofEpochSecond(Math.floorDiv(first, 1000L)),
              Instant.ofEpochSecond(Math.floorDiv(last, 1000L)));
    }
  }

  private final String query;
  private final Map<String, Note> notes = new LinkedHashMap<>();

  Annotations(String query) {
    this.query = query;
  }

  /**
   * @param isWarning true if the result may be wrong; false if it is correct but may be surprising
   */
  synchronized void add(boolean isWarning, SourceRange location, String text, Details details) {
    notes.merge(
        text,
        new Note(isWarning, text, location, details),
        (known, later) ->
            new Note(isWarning, text, later.place, known.details.with(later.details)));
  }

  /** All notes, for {@link QueryContext#include}. */
  public synchronized List<Note> notes() {
    return List.copyOf(notes.values());
  }

  /** The warnings, with their positions in the query. */
  public List<String> warnings() {
    return texts(true, "PromQL warning: ");
  }

  /** The infos, with their positions in the query. */
  public List<String> infos() {
    return texts(false, "PromQL info: ");
  }

  private synchronized List<String> texts(boolean areWarnings, String kind) {
    return notes.values().stream()
        .filter(note -> note.isWarning == areWarnings)
        .map(note ->
            "%s%s%s (%s)"
                .formatted(
                    kind,
                    note.text,
                    note.details.text(),
                    SyntaxException.position(query, note.place.start())))
        .toList();
  }
}
