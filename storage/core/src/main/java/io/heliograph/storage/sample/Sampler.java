package io.heliograph.storage.sample;

import io.heliograph.storage.page.PageReader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

/** A store's side of the sample: how it chooses and copies rows. Stateless. */
public interface Sampler {

  /**
   * A row that no longer refers to its page. A sample's rows are sorted by key, then by time.
   *
   * @param keyHigh the first half of a trace ID, or a log record's offset
   * @param keyLow the second half, or the record's index in its frame
   * @param item the OTLP message
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Row(
      long keyHigh,
      long keyLow,
      long timeUnixNanos,
      long logOffset,
      long receivedUnixNanos,
      byte[] item,
      byte[] resource,
      byte[] scope) {}

  /** Whether a unit is a trace, whose rows can be in several pages. */
  boolean hasTraces();

  /** The {@linkplain Inclusion#unit unit} of each row. */
  long[] units(PageReader page);

  /** The {@linkplain Importance#boost boost} of each row. It must not depend on the units. */
  byte[] boosts(PageReader page);

  /** Copies the rows with some ascending numbers. */
  List<Row> copy(PageReader page, int[] rows);

  /** Encodes rows as one page, in their order. The bytes are valid during the sink's call. */
  void write(List<Row> rows, Consumer<ByteBuffer> sink);
}
