package io.heliograph.storage.summary;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.TermHash;
import java.util.IdentityHashMap;

/**
 * An index query prepared for many summaries, with its terms hashed once. Confined to one thread.
 */
public final class TermProbe {

  private final Candidates candidates;
  private final IdentityHashMap<Candidates.Term, Long> hashes = new IdentityHashMap<>();
  private final ByteOutput buffer = new ByteOutput(1 << 10);

  public TermProbe(Candidates candidates) {
    this.candidates = candidates;
  }

  public Candidates candidates() {
    return candidates;
  }

  /** Whether the query has terms, so that finding its pages requires postings. */
  public boolean hasTerms() {
    return hasTerms(candidates);
  }

  private static boolean hasTerms(Candidates candidates) {
    return switch (candidates) {
      case Candidates.Term _ -> true;
      case Candidates.All _, Candidates.None _, Candidates.Range _, Candidates.WithoutRange _ ->
          false;
      case Candidates.AllOf all -> all.parts().stream().anyMatch(TermProbe::hasTerms);
      case Candidates.AnyOf any -> any.parts().stream().anyMatch(TermProbe::hasTerms);
    };
  }

  /** See {@link TermHash#wide}. */
  long hash(Candidates.Term term) {
    return hashes.computeIfAbsent(term, absent -> TermHash.wide(absent.field(), absent.term()));
  }

  ByteOutput buffer() {
    return buffer;
  }
}
