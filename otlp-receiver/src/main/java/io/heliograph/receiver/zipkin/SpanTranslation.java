package io.heliograph.receiver.zipkin;

import io.heliograph.receiver.ingest.DroppedItems;
import io.heliograph.receiver.ingest.FullException;
import io.heliograph.receiver.ingest.RequestBuffer;
import io.heliograph.receiver.translation.Defect;
import io.heliograph.receiver.translation.DefectException;
import io.heliograph.receiver.translation.DefectTally;
import io.heliograph.receiver.translation.RequestPieces;
import java.io.IOException;

/**
 * Translates a list of Zipkin spans into an OTLP trace request. Invalid spans are dropped, and the
 * rest is kept.
 *
 * <p>Used once. Confined to one thread.
 */
final class SpanTranslation implements SpanVisitor {

  private final RequestPieces pieces;
  private final SpanStarts starts;
  private final SpanWriter writer;
  private final DefectTally defects = new DefectTally();
  private long kept;

  /**
   * @param target receives the OTLP request
   * @param starts infers the start of spans without a timestamp
   */
  SpanTranslation(RequestBuffer target, SpanStarts starts) {
    this.pieces = new RequestPieces(target);
    this.writer = new SpanWriter(pieces.out());
    this.starts = starts;
  }

  @Override
  public void visit(ZipkinSpan span) throws DefectException {
    span.complete(starts);
    writer.write(span);
    kept++;
  }

  @Override
  public void drop(long index, Defect defect) {
    defects.drop(1, defect, "span " + index);
  }

  @Override
  public void endElement() throws IOException {
    if (pieces.isDue()) {
      finish();
    }
  }

  /** Flushes the output to the target. */
  void finish() throws FullException {
    writer.finish();
    pieces.move();
  }

  /** The dropped spans. */
  DroppedItems omitted() {
    return defects.omitted(kept);
  }
}
