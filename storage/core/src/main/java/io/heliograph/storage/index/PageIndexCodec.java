package io.heliograph.storage.index;

import io.heliograph.storage.postings.PagePostingsFormat;
import org.apache.lucene.codecs.PostingsFormat;
import org.apache.lucene.codecs.lucene104.Lucene104Codec;

/**
 * Lucene's codec with a custom postings format. Lucene records each field's format in the index.
 */
final class PageIndexCodec extends Lucene104Codec {

  private final PostingsFormat postings = new PagePostingsFormat();

  @Override
  public PostingsFormat getPostingsFormatForField(String field) {
    return postings;
  }
}
