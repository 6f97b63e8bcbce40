package io.heliograph.objectstore;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;

/** The bytes of an object that is being written; they may be read more than once. */
public interface Content {

  long sizeBytes();

  /** Opens a stream over a range. The caller closes it. */
  InputStream open(long offset, long length) throws IOException;

  /** Wraps an array, which the caller must not modify. */
  static Content of(byte[] bytes) {
    return new Content() {
      @Override
      public long sizeBytes() {
        return bytes.length;
      }

      @Override
      public InputStream open(long offset, long length) {
        return new ByteArrayInputStream(bytes, Math.toIntExact(offset), Math.toIntExact(length));
      }
    };
  }
}
