package io.heliograph.cli.apply;

import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.DocumentServiceGrpc;
import io.heliograph.api.v1.PreviewRetentionRequest;
import io.heliograph.api.v1.PreviewRetentionResponse;
import io.heliograph.api.v1.RetentionChange;
import io.heliograph.api.v1.RetentionServiceGrpc;
import io.heliograph.cli.option.Notices;
import io.heliograph.client.HeliographClient;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Has the server validate changes, and the caller's role for them, without making them.
 *
 * @param isDryRun whether a missing role is only reported, so that any user can detect drift
 * @param problems receives the reasons why a change would fail
 */
record PlanCheck(
    HeliographClient client, boolean isDryRun, List<String> problems, Notices notices) {

  void validate(List<Change> changes) {
    List<String> plannedTeams =
        changes.stream()
            .filter(change ->
                change.id().kind() == DocumentKind.TEAM && change.definition().isPresent())
            .map(change -> change.id().name())
            .toList();
    changes.forEach(change -> validate(change, plannedTeams));
  }

  private void validate(Change change, List<String> plannedTeams) {
    var _ =
        call(
            change.id().toString(),
            message ->
                change
                    .definition()
                    .map(one -> one.problem(message))
                    .orElse(change + ": " + message),
            () ->
                client
                    .stub(DocumentServiceGrpc::newBlockingStub)
                    .checkDocument(change.checkRequest(plannedTeams)));
  }

  /** The joint effect of the changes to retention rules; empty if there are none. */
  Optional<PreviewRetentionResponse> previewRetention(List<Change> changes) {
    PreviewRetentionRequest.Builder request = PreviewRetentionRequest.newBuilder();
    for (Change change : changes) {
      if (change.id().kind() == DocumentKind.RETENTION_RULE) {
        RetentionChange.Builder rule = request.addChangesBuilder();
        change.stored().ifPresent(_ -> rule.setName(change.id().name()));
        change.definition().ifPresent(one -> DocumentKind.merge(one.json(), rule.getRuleBuilder()));
      }
    }
    return request.getChangesCount() == 0
        ? Optional.empty()
        : call(
            "retention rules",
            message -> "retention rules: " + message,
            () ->
                client
                    .stub(RetentionServiceGrpc::newBlockingStub)
                    .previewRetention(request.build()));
  }

  private <T> Optional<T> call(String subject, UnaryOperator<String> locator, Supplier<T> rpc) {
    try {
      return Optional.of(rpc.get());
    } catch (StatusRuntimeException e) {
      String message = String.valueOf(e.getStatus().getDescription());
      switch (e.getStatus().getCode()) {
        case INVALID_ARGUMENT, FAILED_PRECONDITION ->
            problems.add(locator.apply(message.replaceFirst("^json: ", "")));
        case PERMISSION_DENIED -> {
          if (isDryRun) {
            notices.print(subject + ": not validated: " + message);
          } else {
            problems.add(subject + ": " + message);
          }
        }
        default -> throw e;
      }
      return Optional.empty();
    }
  }
}
