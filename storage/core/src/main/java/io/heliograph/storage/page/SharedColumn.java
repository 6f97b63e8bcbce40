package io.heliograph.storage.page;

import java.util.function.Supplier;

/**
 * A decompressed column that many readers use at once. Integers stay bit-packed, and each reader
 * unpacks them for itself. Immutable.
 */
final class SharedColumn {

  private final Supplier<Object> views;
  private final long sizeBytes;

  private SharedColumn(Supplier<Object> views, long sizeBytes) {
    this.views = views;
    this.sizeBytes = sizeBytes;
  }

  /** Takes ownership of a newly decoded column and decompresses it fully. */
  static SharedColumn of(Object column) {
    return switch (column) {
      case LongColumn longs -> new SharedColumn(longs::view, longs.stored().sizeBytes());
      case BytesColumn bytes -> new SharedColumn(bytes::view, bytes.decompress());
      case DoubleColumn doubles ->
          new SharedColumn(() -> doubles, (long) Double.BYTES * doubles.count());
      case BitColumn bits -> new SharedColumn(() -> bits, bits.count() / Byte.SIZE);
      default ->
          throw new IllegalArgumentException("unsupported column class: " + column.getClass());
    };
  }

  /** The column as {@link PageReader#column} returns it, confined to one thread. */
  Object forReader() {
    return views.get();
  }

  long sizeBytes() {
    return sizeBytes;
  }
}
