package io.heliograph.storage.index;

import io.heliograph.storage.postings.PagePostings;
import io.heliograph.storage.postings.PagePostingsFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.apache.lucene.codecs.DocValuesProducer;
import org.apache.lucene.codecs.FieldsProducer;
import org.apache.lucene.codecs.KnnVectorsReader;
import org.apache.lucene.codecs.NormsProducer;
import org.apache.lucene.codecs.PointsReader;
import org.apache.lucene.codecs.StoredFieldsReader;
import org.apache.lucene.codecs.TermVectorsReader;
import org.apache.lucene.index.CodecReader;
import org.apache.lucene.index.DocValuesSkipIndexType;
import org.apache.lucene.index.DocValuesType;
import org.apache.lucene.index.FieldInfo;
import org.apache.lucene.index.FieldInfos;
import org.apache.lucene.index.IndexOptions;
import org.apache.lucene.index.LeafMetaData;
import org.apache.lucene.index.StoredFieldVisitor;
import org.apache.lucene.index.VectorEncoding;
import org.apache.lucene.index.VectorSimilarityFunction;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.Version;
import org.jspecify.annotations.Nullable;

/**
 * Presents buffered pages to Lucene as a segment with postings and doc values, for {@link
 * org.apache.lucene.index.IndexWriter#addIndexes(CodecReader...)} to write. Searches never see it,
 * so it omits search-only features. Confined to the thread of its owner.
 */
final class PageBufferReader extends CodecReader {

  private final PageBuffer buffer;
  private final FieldInfos fields;

  PageBufferReader(PageBuffer buffer) {
    this.buffer = buffer;
    List<FieldInfo> infos = new ArrayList<>();
    infos.add(field(PagePostingsFormat.FIELD, 0, IndexOptions.DOCS, DocValuesType.NONE));
    for (String name : buffer.numbers().keySet()) {
      infos.add(values(name, infos.size(), DocValuesType.NUMERIC));
    }
    if (!buffer.tallies().isEmpty()) {
      infos.add(values(PageFields.TALLY_KEYS, infos.size(), DocValuesType.SORTED_SET));
      infos.add(values(PageFields.TALLY_ROWS, infos.size(), DocValuesType.BINARY));
    }
    this.fields = new FieldInfos(infos.toArray(FieldInfo[]::new));
  }

  private static FieldInfo values(String name, int number, DocValuesType type) {
    return field(name, number, IndexOptions.NONE, type);
  }

  private static FieldInfo field(
      String name, int number, IndexOptions postings, DocValuesType docValues) {
    boolean hasNoNorms = postings != IndexOptions.NONE;
    return new FieldInfo(
        name,
        number,
        false,
        hasNoNorms,
        false,
        postings,
        docValues,
        DocValuesSkipIndexType.NONE,
        -1,
        new HashMap<>(),
        0,
        0,
        0,
        0,
        VectorEncoding.FLOAT32,
        VectorSimilarityFunction.EUCLIDEAN,
        false,
        false);
  }

  @Override
  public FieldInfos getFieldInfos() {
    return fields;
  }

  @Override
  public LeafMetaData getMetaData() {
    return new LeafMetaData(Version.LATEST.major, Version.LATEST, null, false);
  }

  @Override
  public int maxDoc() {
    return buffer.pageCount();
  }

  @Override
  public int numDocs() {
    return buffer.pageCount();
  }

  @Override
  public FieldsProducer getPostingsReader() {
    return new PagePostings(buffer.postings(), buffer.pageCount());
  }

  @Override
  public DocValuesProducer getDocValuesReader() {
    return new BufferedValues(buffer);
  }

  @Override
  public StoredFieldsReader getFieldsReader() {
    return new NoStoredFields();
  }

  /** Lucene requires a stored fields reader, but pages have no stored fields. */
  private static final class NoStoredFields extends StoredFieldsReader {
    @Override
    public void document(int page, StoredFieldVisitor visitor) {}

    @Override
    public StoredFieldsReader clone() {
      return this;
    }

    @Override
    public void checkIntegrity() {}

    @Override
    public void close() {}
  }

  @Override
  public @Nullable Bits getLiveDocs() {
    return null;
  }

  @Override
  public @Nullable TermVectorsReader getTermVectorsReader() {
    return null;
  }

  @Override
  public @Nullable NormsProducer getNormsReader() {
    return null;
  }

  @Override
  public @Nullable PointsReader getPointsReader() {
    return null;
  }

  @Override
  public @Nullable KnnVectorsReader getVectorReader() {
    return null;
  }

  @Override
  public @Nullable CacheHelper getCoreCacheHelper() {
    return null;
  }

  @Override
  public @Nullable CacheHelper getReaderCacheHelper() {
    return null;
  }
}
