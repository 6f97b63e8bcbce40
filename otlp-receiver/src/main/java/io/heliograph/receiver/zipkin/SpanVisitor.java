package io.heliograph.receiver.zipkin;

import io.heliograph.receiver.translation.Defect;
import io.heliograph.receiver.translation.DefectException;
import java.io.IOException;

/** Receives the spans of a list, as a {@link SpanList} reads them. */
interface SpanVisitor {

  /**
   * Receives a span that has been parsed but not yet completed. The object is reused for the next
   * span.
   */
  void visit(ZipkinSpan span) throws DefectException;

  /**
   * Called for an invalid list element.
   *
   * @param index the element's index
   */
  default void drop(long index, Defect defect) {}

  /** Called after each list element. */
  default void endElement() throws IOException {}
}
