package io.heliograph.alertingruntime.detection;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.alertingruntime.detection.decision.Model;
import io.heliograph.alertingruntime.detection.decision.ModelDocuments;
import io.heliograph.alertingruntime.detection.scoring.TenantDetection;
import io.heliograph.alertingruntime.detection.step.StoredSteps;
import io.heliograph.api.v1.ChangeModelRequest;
import io.heliograph.api.v1.ChangeModelResponse;
import io.heliograph.api.v1.ModelChoice;
import io.heliograph.detection.DetectorSettings;
import io.heliograph.query.call.ApiErrors;
import java.util.List;

/** Applies users' changes to a tenant's detection model, from the next step on. Thread-safe. */
final class ModelChanges {

  private final ModelDocuments documents;
  private final ShadowScores scores;

  ModelChanges(ModelDocuments documents, ShadowScores scores) {
    this.documents = documents;
    this.scores = scores;
  }

  /**
   * Applies a change request.
   *
   * @throws StatusRuntimeException FAILED_PRECONDITION if the trial's state does not allow the
   *     change
   */
  ChangeModelResponse change(
      String tenant, TenantDetection detection, ChangeModelRequest request, String principal)
      throws InterruptedException {
    return detection.betweenSteps((detector, next) -> {
      Model before = documents.of(tenant).getLast();
      ModelChoice choice =
          choice(tenant, detection, before, request).toBuilder()
              .setTimeUnixNano(detection.decidedFrom() * StoredSteps.NANOS_PER_SECOND)
              .build();
      documents.add(tenant, choice, principal);
      Model after = Model.of(choice);
      ChangeModelResponse.Builder response =
          ChangeModelResponse.newBuilder().setEffect(effect(after));
      if (after.isTrial()) {
        response.setTrial(scores.trial(tenant, detection, after));
      }
      return response.build();
    });
  }

  private ModelChoice choice(
      String tenant, TenantDetection detection, Model before, ChangeModelRequest request) {
    String active = before.active().text();
    return switch (request.getAction()) {
      case ACTION_TRY -> choice(active, candidate(before, request.getSettings()), false);
      case ACTION_SPLIT -> {
        requireTrial(before);
        if (!before.hasShadow()) {
          throw rejected("the candidate already runs as a canary on half of the services");
        }
        requireNoWorse(scores.compare(tenant, detection, before));
        yield choice(active, before.candidate().text(), true);
      }
      case ACTION_PROMOTE -> {
        requireTrial(before);
        ModelComparison compared = scores.compare(tenant, detection, before);
        if (before.hasShadow()) {
          throw rejected(
              "the candidate has only run in shadow mode; use split to run it as a canary first; "
                  + compared.figures());
        }
        requireNoWorse(compared);
        if (!compared.isDecided()) {
          throw rejected("not enough data to decide; " + compared.figures());
        }
        yield choice(before.candidate().text(), "", false);
      }
      case ACTION_BACK -> choice(earlier(tenant, before), "", false);
      case ACTION_END -> {
        requireTrial(before);
        yield choice(active, "", false);
      }
      case ACTION_UNSPECIFIED, UNRECOGNIZED ->
          throw new IllegalArgumentException("unknown model action: " + request.getAction());
    };
  }

  private static ModelChoice choice(String active, String candidate, boolean isSplit) {
    return ModelChoice.newBuilder()
        .setSettings(active)
        .setCandidate(candidate)
        .setSplit(isSplit)
        .build();
  }

  private static String candidate(Model before, String settings) {
    DetectorSettings candidate =
        ApiErrors.checked("settings", () -> DetectorSettings.parse(settings));
    if (candidate.equals(before.active())) {
      throw rejected(candidate.text() + " is already the active model; choose different settings");
    }
    return candidate.text();
  }

  private String earlier(String tenant, Model before) {
    List<Model> models = documents.of(tenant);
    return models.reversed().stream()
        .map(Model::active)
        .filter(active -> !active.equals(before.active()))
        .map(DetectorSettings::text)
        .findFirst()
        .orElseThrow(() -> rejected("there is no previous model to roll back to"));
  }

  private static void requireTrial(Model model) {
    if (!model.isTrial()) {
      throw rejected("there is no candidate; start one with try");
    }
  }

  private static void requireNoWorse(ModelComparison compared) {
    if (compared.isWorse()) {
      throw rejected("the candidate is worse than the active model; " + compared.figures());
    }
  }

  private static StatusRuntimeException rejected(String reason) {
    return Status.FAILED_PRECONDITION.withDescription("model: " + reason).asRuntimeException();
  }

  private static String effect(Model model) {
    String active = model.active().text();
    String candidate = model.candidate().text();
    return !model.isTrial()
        ? "all services use " + active
        : model.hasShadow()
            ? candidate + " runs in shadow mode; notifications still come from " + active
            : "half of the services use " + candidate + ", the others use " + active;
  }
}
