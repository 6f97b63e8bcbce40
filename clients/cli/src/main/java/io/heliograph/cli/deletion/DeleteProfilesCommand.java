package io.heliograph.cli.deletion;

import io.heliograph.api.v1.DeleteProfilesRequest;
import io.heliograph.api.v1.DeleteProfilesResponse;
import io.heliograph.api.v1.PreviewDeletionRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.text.Formats;
import io.heliograph.client.HeliographClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code heliograph delete profiles CONDITION...}. */
@Command(
    name = "profiles",
    description = "Deletes the samples of profiles that match all conditions.")
final class DeleteProfilesCommand extends ConfirmedDeletion {

  @Mixin private final Conditions conditions = new Conditions("service", "type");

  DeleteProfilesCommand(Environment environment) {
    super(environment, "sample");
  }

  @Override
  PreviewDeletionRequest request(TimeRange range) {
    return PreviewDeletionRequest.newBuilder()
        .setProfiles(
            DeleteProfilesRequest.newBuilder().setFilter(conditions.filter()).setRange(range))
        .build();
  }

  @Override
  void delete(HeliographClient client, PreviewDeletionRequest previewed) {
    DeleteProfilesResponse response = client.adminService().deleteProfiles(previewed.getProfiles());
    String deleted = Formats.count(response.getDeletedCount(), "sample");
    report(response, deleted, response.getWarningsList(), response.getUnsearchedPlacesList());
  }
}
