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
record Following(List<Supplier<HeliographClient>> servers, LogPrinter printer)
    implements ResumingTail.Listener {

  /** Tails a query in the log search syntax. */
  void records(String query) throws InterruptedException {
    ResumingTail.of(TailLogsRequest.newBuilder().setQuery(query).build())
        .follow(
            servers,
            this,
            part -> {
              sayDropped(part.getDropped());
              part.getWarningsList().forEach(this::say);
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
              sayDropped(part.getDropped());
              part.getWarningsList().forEach(this::say);
              var _ = printer.print(part.getLinesList(), part.getStreamsList());
              return !printer.isFull();
            });
  }

  private void sayDropped(long records) {
    if (records > 0) {
      say(records + " records left out: too slow a reader");
    }
  }

  @Override
  public void interrupted(Status why) {
    String reason = Objects.requireNonNullElse(why.getDescription(), why.getCode().name());
    say("interrupted: " + reason + "; connecting again");
  }

  @Override
  public void resumed() {
    say("connected again: going on where it was interrupted");
  }

  private void say(String text) {
    printer.output().notices().say(text);
  }
}
