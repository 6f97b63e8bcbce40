package io.heliograph.storage.postings;

import java.io.IOException;
import org.apache.lucene.codecs.FieldsConsumer;
import org.apache.lucene.codecs.FieldsProducer;
import org.apache.lucene.codecs.NormsProducer;
import org.apache.lucene.codecs.PostingsFormat;
import org.apache.lucene.index.Fields;
import org.apache.lucene.index.MergeState;
import org.apache.lucene.index.SegmentReadState;
import org.apache.lucene.index.SegmentWriteState;
import org.apache.lucene.index.Terms;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/**
 * The Lucene postings format for {@link PostingBlocks}. There is one indexed field, {@value
 * #FIELD}; its terms are hashes, four bytes each, big-endian. Thread-safe.
 */
public final class PagePostingsFormat extends PostingsFormat {

  public static final String FIELD = "terms";

  /** Called by Lucene, which finds the class by its name in the index. */
  public PagePostingsFormat() {
    super("HeliographPages1");
  }

  /** The term of a hash. */
  public static BytesRef term(int hash) {
    BytesRef term = new BytesRef(Integer.BYTES);
    write(hash, term);
    return term;
  }

  static void write(int hash, BytesRef term) {
    for (int i = 0; i < Integer.BYTES; i++) {
      term.bytes[i] = (byte) (hash >>> (24 - 8 * i));
    }
    term.length = Integer.BYTES;
  }

  /** The hash of a term. */
  public static int hash(BytesRef term) {
    int hash = 0;
    for (int i = 0; i < Integer.BYTES; i++) {
      hash = (hash << 8) | (term.bytes[term.offset + i] & 0xff);
    }
    return hash;
  }

  @Override
  public FieldsConsumer fieldsConsumer(SegmentWriteState state) {
    return new PagePostingsConsumer(state);
  }

  @Override
  public FieldsProducer fieldsProducer(SegmentReadState state) throws IOException {
    return new PagePostings(StoredPostings.open(state), state.segmentInfo.maxDoc());
  }

  /**
   * Writes the postings of a new segment, which is always merged from buffered pages or older
   * segments. Confined to one thread.
   */
  private static final class PagePostingsConsumer extends FieldsConsumer {

    private final SegmentWriteState segment;

    PagePostingsConsumer(SegmentWriteState segment) {
      this.segment = segment;
    }

    @Override
    public void merge(MergeState merge, @Nullable NormsProducer norms) throws IOException {
      MergedPostings merged = new MergedPostings(merge.fieldsProducers.length);
      for (int i = 0; i < merge.fieldsProducers.length; i++) {
        Terms terms = merge.fieldsProducers[i].terms(PagePostingsFormat.FIELD);
        if (terms instanceof PagePostings.HashTerms hashes) {
          merged.add(hashes.postings().from(0), merge.docMaps[i]);
        }
      }
      try (PostingWriter writer = PostingWriter.create(segment)) {
        for (long at = merged.current(); at != Posting.END; at = merged.current()) {
          writer.add(at);
          merged.advance();
        }
        writer.finish();
      }
    }

    @Override
    public void write(Fields fields, @Nullable NormsProducer norms) {
      throw new UnsupportedOperationException("pages are added as segments, not as documents");
    }

    @Override
    public void close() {}
  }
}
