package io.heliograph.storage.filter;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.storage.index.Candidates;
import java.util.List;

/**
 * Describes how a store indexes its intrinsic fields. Attribute keys and values are not covered,
 * because both stores index them the same way. Methods return {@link Candidates#ALL} for fields
 * that are not indexed. Immutable.
 */
public interface IndexedFields {

  /** Pages in which the intrinsic field may have a value that satisfies the comparison. */
  Candidates compare(String intrinsic, Filter.Comparison comparison, Value value);

  /** Pages in which the intrinsic field may have a value at all. */
  Candidates exists(String intrinsic);

  /** Pages in which a row may lack the intrinsic field. */
  default Candidates absent(String intrinsic) {
    return Candidates.ALL;
  }

  /** Pages in which the intrinsic field's text may contain all of the words. */
  Candidates words(String intrinsic, List<Bytes> words);

  /** Pages in which the intrinsic field's text may contain a word with the prefix. */
  Candidates wordPrefix(String intrinsic, Bytes prefix);

  /**
   * Pages in which a field's or an attribute's text may contain each space-separated part of a
   * string, in any case.
   */
  default Candidates substring(Field field, String text) {
    return Candidates.ALL;
  }

  /** The {@linkplain ErrorWords#STALE_PAGES stale pages} that may match without the terms. */
  default Candidates stalePages(Filter.Leaf leaf) {
    return leaf.searchedWords().isEmpty()
        ? Candidates.NONE
        : Candidates.allOf(
            List.of(
                ErrorWords.STALE_PAGES,
                CandidateDerivation.derive(Filter.exists(leaf.field()), this)));
  }

  /** The fields and attributes whose words the store indexes because they describe errors. */
  ErrorWords errorWords();
}
