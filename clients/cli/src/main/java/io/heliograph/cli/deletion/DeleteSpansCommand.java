package io.heliograph.cli.deletion;

import io.heliograph.api.v1.DeleteSpansRequest;
import io.heliograph.api.v1.DeleteSpansResponse;
import io.heliograph.api.v1.PreviewDeletionRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.text.Formats;
import io.heliograph.client.HeliographClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code heliograph delete spans CONDITION...}. */
@Command(name = "spans", description = "Deletes the spans that match all conditions.")
final class DeleteSpansCommand extends ConfirmedDeletion {

  @Mixin
  private final Conditions conditions =
      new Conditions(
          "service",
          "name",
          "kind",
          "status",
          "status_message",
          "scope_name",
          "event_name",
          "trace_id",
          "span_id");

  DeleteSpansCommand(Environment environment) {
    super(environment, "span");
  }

  @Override
  PreviewDeletionRequest request(TimeRange range) {
    return PreviewDeletionRequest.newBuilder()
        .setSpans(DeleteSpansRequest.newBuilder().setFilter(conditions.filter()).setRange(range))
        .build();
  }

  @Override
  void delete(HeliographClient client, PreviewDeletionRequest previewed) {
    DeleteSpansResponse response = client.adminService().deleteSpans(previewed.getSpans());
    String deleted =
        Formats.count(response.getDeletedCount(), "span")
            + " and "
            + response.getMetricSeriesCount()
            + " series of span metrics";
    report(response, deleted, response.getWarningsList(), response.getUnsearchedPlacesList());
  }
}
