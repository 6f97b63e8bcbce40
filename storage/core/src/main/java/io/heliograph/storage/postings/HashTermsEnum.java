package io.heliograph.storage.postings;

import java.io.IOException;
import java.util.Arrays;
import org.apache.lucene.index.BaseTermsEnum;
import org.apache.lucene.index.ImpactsEnum;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.SlowImpactsEnum;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** Iterates and seeks term hashes, reading the pages of each. Confined to one thread. */
final class HashTermsEnum extends BaseTermsEnum {

  private final BytesRef term = new BytesRef(Integer.BYTES);

  /** Positioned after the postings of the current term. */
  private final PostingList.Seeker cursor;

  private boolean hasSeeked;

  private int[] pages = new int[16];
  private int pageCount;

  HashTermsEnum(PostingList postings) {
    this.cursor = postings.seeker();
  }

  private void seek(int hash) throws IOException {
    cursor.seek(hash);
    hasSeeked = true;
  }

  @Override
  public @Nullable BytesRef next() throws IOException {
    if (!hasSeeked) {
      seek(0);
    }
    long first = cursor.current();
    if (first == Posting.END) {
      return null;
    }
    int hash = Posting.hash(first);
    pageCount = 0;
    for (long at = first; at != Posting.END && Posting.hash(at) == hash; at = cursor.current()) {
      if (pageCount == pages.length) {
        pages = Arrays.copyOf(pages, 2 * pageCount);
      }
      pages[pageCount++] = Posting.page(at);
      cursor.advance();
    }
    PagePostingsFormat.write(hash, term);
    return term;
  }

  @Override
  public SeekStatus seekCeil(BytesRef text) throws IOException {
    seek(PagePostingsFormat.hash(text));
    if (next() == null) {
      return SeekStatus.END;
    }
    return term.bytesEquals(text) ? SeekStatus.FOUND : SeekStatus.NOT_FOUND;
  }

  @Override
  public BytesRef term() {
    return term;
  }

  @Override
  public int docFreq() {
    return pageCount;
  }

  @Override
  public long totalTermFreq() {
    return pageCount;
  }

  @Override
  public PostingsEnum postings(@Nullable PostingsEnum reuse, int flags) {
    return new PagesEnum(Arrays.copyOf(pages, pageCount));
  }

  @Override
  public ImpactsEnum impacts(int flags) {
    return new SlowImpactsEnum(postings(null, flags));
  }

  @Override
  public void seekExact(long ord) {
    throw new UnsupportedOperationException("hashes have no ordinals");
  }

  @Override
  public long ord() {
    throw new UnsupportedOperationException("hashes have no ordinals");
  }
}
