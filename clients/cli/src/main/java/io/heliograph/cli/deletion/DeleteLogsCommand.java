package io.heliograph.cli.deletion;

import io.heliograph.api.v1.DeleteLogRecordsRequest;
import io.heliograph.api.v1.DeleteLogRecordsResponse;
import io.heliograph.api.v1.PreviewDeletionRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.query.LogQueryInput;
import io.heliograph.cli.text.Formats;
import io.heliograph.client.HeliographClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph delete logs QUERY}. */
@Command(name = "logs", description = "Deletes the log records that match a query.")
final class DeleteLogsCommand extends ConfirmedDeletion {

  @Parameters(paramLabel = "QUERY", description = "a log search, or a LogQL selector with filters")
  private String query = "";

  @Option(
      names = "--include-escaped",
      description = "also match a word after an escape, as a search does: smith in CORP\\tsmith")
  private boolean includesEscaped;

  DeleteLogsCommand(Environment environment) {
    super(environment, "log record");
  }

  @Override
  PreviewDeletionRequest request(TimeRange range) {
    DeleteLogRecordsRequest.Builder deletion =
        DeleteLogRecordsRequest.newBuilder().setRange(range).setIncludeEscaped(includesEscaped);
    return PreviewDeletionRequest.newBuilder()
        .setLogRecords(
            LogQueryInput.isLogql(query) ? deletion.setLogql(query) : deletion.setQuery(query))
        .build();
  }

  @Override
  void delete(HeliographClient client, PreviewDeletionRequest previewed) {
    DeleteLogRecordsResponse response =
        client.adminService().deleteLogRecords(previewed.getLogRecords());
    String deleted = Formats.count(response.getDeletedCount(), "log record");
    report(response, deleted, response.getWarningsList(), response.getUnsearchedPlacesList());
  }
}
