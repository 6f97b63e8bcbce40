package io.heliograph.receiver.translation;

import io.heliograph.receiver.ingest.FullException;
import io.heliograph.receiver.ingest.RequestBuffer;
import io.heliograph.wire.WireWriter;

/**
 * Flushes an OTLP request to its buffer in pieces while it is written, so that the size limits stop
 * a translation that expands greatly. Confined to one thread.
 */
public final class RequestPieces {

  private static final int PIECE_BYTES = 256 << 10;

  /** Room for the item that completes a piece. */
  private static final int SPARE_BYTES = 1 << 10;

  /** An estimate may be far too high, so larger requests grow as they are written. */
  private static final int RESERVED_BYTES_MAX = 8 * PIECE_BYTES;

  private final WireWriter out;
  private final RequestBuffer target;

  public RequestPieces(RequestBuffer target) {
    this(target, 0);
  }

  /**
   * @param expectedBytes an estimate of the request's size, which saves growing the writer
   */
  public RequestPieces(RequestBuffer target, int expectedBytes) {
    this.out = new WireWriter(Math.min(expectedBytes, PIECE_BYTES) + SPARE_BYTES);
    this.target = target;
  }

  /** Where the request is written. */
  public WireWriter out() {
    return out;
  }

  /** Whether the output should be flushed before more is written. */
  public boolean isDue() {
    return out.size() >= PIECE_BYTES;
  }

  /**
   * Sizes the buffer for the whole request, by extrapolating from the first piece.
   *
   * @param share the part of the input that has been translated, above 0 and up to 1
   */
  public void reserveFor(double share) {
    if (target.length() == 0) {
      target.tryReserve((int) Math.min(RESERVED_BYTES_MAX, 1.1 * out.size() / share));
    }
  }

  /**
   * Flushes the output, which must be a complete request by itself.
   *
   * @throws FullException if the buffer is full
   */
  public void move() throws FullException {
    FullException.check(target.append(out.array(), 0, out.size()));
    out.reset();
  }
}
