package io.heliograph.receiver.translation;

import io.heliograph.receiver.ingest.FullException;
import io.heliograph.receiver.ingest.RequestBuffer;
import io.heliograph.wire.WireWriter;

/**
 * Moves an OTLP request into its buffer while it is written, so that one that grows much larger
 * than what it is translated from is stopped on the way. Confined to one thread.
 */
public final class RequestPieces {

  private static final int PIECE_BYTES = 256 << 10;

  /** Room for the item that completes a piece. */
  private static final int SPARE_BYTES = 1 << 10;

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

  /** Whether what was written should be moved before more is. */
  public boolean isDue() {
    return out.size() >= PIECE_BYTES;
  }

  /**
   * Moves what was written, which must be a whole request by itself.
   *
   * @throws FullException if the buffer does not take it
   */
  public void move() throws FullException {
    FullException.check(target.append(out.array(), 0, out.size()));
    out.reset();
  }
}
