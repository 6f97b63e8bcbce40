package io.heliograph.storage.index;

import static org.apache.lucene.search.DocIdSetIterator.NO_MORE_DOCS;

import io.heliograph.storage.postings.PagePostingsFormat;
import java.io.IOException;
import java.util.BitSet;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.util.Bits;

/**
 * Evaluates {@link Candidates} for one segment, as sets of its pages. A segment has few documents
 * and a term few postings, so planning a Lucene query would cost more than executing it. Confined
 * to one thread.
 */
final class SegmentCandidates {

  private final LeafReader segment;
  private final TermsEnum terms;

  private SegmentCandidates(LeafReader segment) throws IOException {
    Terms field = segment.terms(PagePostingsFormat.FIELD);
    this.segment = segment;
    this.terms = field == null ? TermsEnum.EMPTY : field.iterator();
  }

  /** The pages that can contain a match, excluding removed pages. */
  static BitSet of(LeafReader segment, Candidates candidates) throws IOException {
    BitSet allPages = new BitSet();
    allPages.set(0, segment.maxDoc());
    BitSet pages = new SegmentCandidates(segment).among(allPages, candidates);
    Bits present = segment.getLiveDocs();
    if (present != null) {
      for (int page = pages.nextSetBit(0); page >= 0; page = pages.nextSetBit(page + 1)) {
        pages.set(page, present.get(page));
      }
    }
    return pages;
  }

  private BitSet among(BitSet pages, Candidates candidates) throws IOException {
    BitSet found = new BitSet();
    if (!pages.isEmpty()) {
      add(pages, candidates, found);
    }
    return found;
  }

  /** Adds the candidates among the pages. */
  private void add(BitSet pages, Candidates candidates, BitSet found) throws IOException {
    switch (candidates) {
      case Candidates.All ignored -> found.or(pages);
      case Candidates.None ignored -> {}
      case Candidates.Term term -> addWithTerm(pages, term, found);
      case Candidates.Range range -> addOverlapping(pages, range, found);
      case Candidates.WithoutRange(String name) -> addWithout(pages, name, found);
      case Candidates.AllOf all -> {
        BitSet remaining = pages;
        for (Candidates part : all.parts()) {
          remaining = among(remaining, part);
        }
        found.or(remaining);
      }
      case Candidates.AnyOf any -> {
        for (Candidates part : any.parts()) {
          add(pages, part, found);
        }
      }
    }
  }

  private void addWithTerm(BitSet pages, Candidates.Term term, BitSet found) throws IOException {
    if (terms.seekExact(PagePostingsFormat.term(TermHash.of(term.field(), term.term())))) {
      PostingsEnum postings = terms.postings(null, PostingsEnum.NONE);
      for (int page = postings.nextDoc(); page != NO_MORE_DOCS; page = postings.nextDoc()) {
        if (pages.get(page)) {
          found.set(page);
        }
      }
    }
  }

  private void addOverlapping(BitSet pages, Candidates.Range range, BitSet found)
      throws IOException {
    NumericDocValues min = DocValues.getNumeric(segment, PageFields.rangeMin(range.name()));
    NumericDocValues max = DocValues.getNumeric(segment, PageFields.rangeMax(range.name()));
    for (int page = pages.nextSetBit(0); page >= 0; page = pages.nextSetBit(page + 1)) {
      if (min.advanceExact(page)
          && min.longValue() <= range.max()
          && max.advanceExact(page)
          && max.longValue() >= range.min()) {
        found.set(page);
      }
    }
  }

  private void addWithout(BitSet pages, String range, BitSet found) throws IOException {
    NumericDocValues min = DocValues.getNumeric(segment, PageFields.rangeMin(range));
    for (int page = pages.nextSetBit(0); page >= 0; page = pages.nextSetBit(page + 1)) {
      if (!min.advanceExact(page)) {
        found.set(page);
      }
    }
  }
}
