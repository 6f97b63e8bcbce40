package io.heliograph.objectstore;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;

/** The bytes of an object that is being written; they may be read more than once. */
public interface Content {

  long sizeBytes();

  /** Reads a range, which the caller closes. */
  InputStream open(long offset, long length) throws IOException;

  /** Of bytes that the caller leaves as they are. */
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
