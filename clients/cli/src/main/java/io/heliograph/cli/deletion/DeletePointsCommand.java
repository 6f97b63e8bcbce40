package io.heliograph.cli.deletion;

import io.heliograph.api.v1.DeleteDataPointsRequest;
import io.heliograph.api.v1.DeleteDataPointsResponse;
import io.heliograph.api.v1.PreviewDeletionRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.option.Environment;
import io.heliograph.client.HeliographClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code heliograph delete points CONDITION...}. */
@Command(
    name = "points",
    description = "Deletes the data points of the series that match all conditions.")
final class DeletePointsCommand extends ConfirmedDeletion {

  @Mixin private final Conditions conditions = new Conditions("service", "name", "scope_name");

  DeletePointsCommand(Environment environment) {
    super(environment, "data point");
  }

  @Override
  PreviewDeletionRequest request(TimeRange range) {
    return PreviewDeletionRequest.newBuilder()
        .setDataPoints(
            DeleteDataPointsRequest.newBuilder().setFilter(conditions.filter()).setRange(range))
        .build();
  }

  @Override
  void delete(HeliographClient client, PreviewDeletionRequest previewed) {
    DeleteDataPointsResponse response =
        client.adminService().deleteDataPoints(previewed.getDataPoints());
    String deleted = "the data points of " + response.getSeriesCount() + " series";
    report(response, deleted, response.getWarningsList(), response.getUnsearchedPlacesList());
  }
}
