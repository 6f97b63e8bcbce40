package io.heliograph.query.logql;

import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logql.pipeline.LogLine;
import io.heliograph.logql.pipeline.LogSource.Sink;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.call.StoredOtlp;
import io.heliograph.query.promql.AttributeNaming;
import io.opentelemetry.proto.common.v1.AnyValue;
import java.nio.charset.StandardCharsets;

/** Shows the records of pages as lines. Confined to one thread. */
final class PageLines {

  private final RecordLabels labels = new RecordLabels();

  /** The labels of the record's stream: the same object for all records of a resource. */
  Labels stream(RecordPage page, int row) {
    return labels.stream(page, row);
  }

  /**
   * Shows a record.
   *
   * @return whether another line is wanted
   */
  boolean show(RecordPage page, int row, Sink sink) {
    TextLine text = new TextLine(page, row, sink);
    if (!page.showBodyText(row, text::accept)) {
      byte[] other = AttributeNaming.text(body(page, row)).getBytes(StandardCharsets.UTF_8);
      text.accept(other, 0, other.length);
    }
    return text.isMoreWanted;
  }

  private static AnyValue body(RecordPage page, int row) {
    return StoredOtlp.parse(AnyValue.parser(), page.body(row).toArray());
  }

  /** Gives a record's text on, with its labels. */
  private final class TextLine {
    private final RecordPage page;
    private final int row;
    private final Sink sink;
    private boolean isMoreWanted = true;

    TextLine(RecordPage page, int row, Sink sink) {
      this.page = page;
      this.row = row;
      this.sink = sink;
    }

    void accept(byte[] utf8, int offset, int length) {
      isMoreWanted =
          sink.accept(
              new LogLine(
                  page.orderTimes().at(row),
                  utf8,
                  offset,
                  length,
                  labels.stream(page, row),
                  labels.own(page, row)));
    }
  }
}
