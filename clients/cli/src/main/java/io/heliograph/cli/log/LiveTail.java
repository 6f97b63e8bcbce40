package io.heliograph.cli.log;

import io.grpc.Status;
import io.heliograph.api.v1.TailLogLinesRequest;
import io.heliograph.api.v1.TailLogsRequest;
import io.heliograph.client.HeliographClient;
import io.heliograph.client.ResumingTail;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Prints a live tail until the printer's limit is reached, failing over between servers.
 *
 * @param servers servers that share one ingest log, tried in round-robin order
 */
record LiveTail(List<Supplier<HeliographClient>> servers, LogPrinter printer)
    implements ResumingTail.Listener {

  /** Tails a query in the log search syntax. */
  void records(String query) throws InterruptedException {
    ResumingTail.of(TailLogsRequest.newBuilder().setQuery(query).build())
        .follow(
            servers,
            this,
            part -> {
              reportDropped(part.getDropped());
              part.getWarningsList().forEach(this::printNotice);
              var _ = printer.print(part.getBatch());
              return !printer.isFull();
            });
  }

  /** Tails a LogQL query. */
  void lines(String query) throws InterruptedException {
    ResumingTail.of(TailLogLinesRequest.newBuilder().setQuery(query).build())
        .follow(
            servers,
            this,
            part -> {
              reportDropped(part.getDropped());
              part.getWarningsList().forEach(this::printNotice);
              var _ = printer.print(part.getLinesList(), part.getStreamsList());
              return !printer.isFull();
            });
  }

  private void reportDropped(long records) {
    if (records > 0) {
      printNotice(records + " records dropped: the output is not read fast enough");
    }
  }

  @Override
  public void interrupted(Status detail) {
    String reason = Objects.requireNonNullElse(detail.getDescription(), detail.getCode().name());
    printNotice("interrupted: " + reason + "; reconnecting");
  }

  @Override
  public void resumed() {
    printNotice("reconnected; resuming from the last position");
  }

  private void printNotice(String text) {
    printer.output().notices().print(text);
  }
}
