package io.heliograph.storage.postings;

import java.io.Closeable;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import org.apache.lucene.codecs.FieldsProducer;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.jspecify.annotations.Nullable;

/** A list of postings as Lucene's one indexed field. Thread-safe. */
public final class PagePostings extends FieldsProducer {

  private final PostingList postings;
  private final int pageCount;

  /**
   * @param pageCount the number of pages in the segment
   */
  public PagePostings(PostingBuffer postings, int pageCount) {
    this((PostingList) postings, pageCount);
  }

  PagePostings(PostingList postings, int pageCount) {
    this.postings = postings;
    this.pageCount = pageCount;
  }

  @Override
  public Iterator<String> iterator() {
    return List.of(PagePostingsFormat.FIELD).iterator();
  }

  @Override
  public int size() {
    return 1;
  }

  @Override
  public @Nullable Terms terms(String field) {
    return field.equals(PagePostingsFormat.FIELD) ? new HashTerms(postings, pageCount) : null;
  }

  @Override
  public void checkIntegrity() throws IOException {
    if (postings instanceof StoredPostings stored) {
      stored.checkIntegrity();
    }
  }

  @Override
  public void close() throws IOException {
    if (postings instanceof Closeable stored) {
      stored.close();
    }
  }

  /** The terms, which are hashes. */
  static final class HashTerms extends Terms {

    private final PostingList postings;
    private final int pageCount;

    private HashTerms(PostingList postings, int pageCount) {
      this.postings = postings;
      this.pageCount = pageCount;
    }

    PostingList postings() {
      return postings;
    }

    @Override
    public TermsEnum iterator() throws IOException {
      return new HashTermsEnum(postings);
    }

    @Override
    public long size() {
      return postings.hashCount();
    }

    @Override
    public long getSumTotalTermFreq() {
      return postings.size();
    }

    @Override
    public long getSumDocFreq() {
      return postings.size();
    }

    @Override
    public int getDocCount() {
      return pageCount;
    }

    @Override
    public boolean hasFreqs() {
      return false;
    }

    @Override
    public boolean hasOffsets() {
      return false;
    }

    @Override
    public boolean hasPositions() {
      return false;
    }

    @Override
    public boolean hasPayloads() {
      return false;
    }
  }
}
