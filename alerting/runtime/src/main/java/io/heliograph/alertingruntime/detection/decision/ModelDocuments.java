package io.heliograph.alertingruntime.detection.decision;

import io.heliograph.api.v1.ModelChoice;
import io.heliograph.api.v1.ModelChoices;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.query.document.MessageDocuments;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The models that tenants have chosen: one document of the kind {@code detection-model} per tenant.
 * It is written through the ingest log, so a replay switches models at the same steps. Thread-safe.
 */
public final class ModelDocuments {

  private static final Logger log = LoggerFactory.getLogger(ModelDocuments.class);

  static final String KIND = "detection-model";
  static final String NAME = "chosen";

  /** More choices than any rollback needs. */
  private static final int CHOICES_MAX = 100;

  private final MessageDocuments<ModelChoices> documents;

  public ModelDocuments(DocumentStore store, DocumentChanges changes) {
    this.documents =
        new MessageDocuments<>(KIND, ModelChoices.getDefaultInstance(), store, changes);
  }

  /** A tenant's models in time order. The first applies from the beginning. */
  public List<Model> of(String tenant) {
    List<Model> models = new ArrayList<>(List.of(Model.STANDARD));
    documents
        .find(tenant, NAME)
        .ifPresent(known -> known.getChoicesList().forEach(choice -> add(tenant, choice, models)));
    models.sort(Comparator.comparingLong(Model::unixSeconds));
    return models;
  }

  private static void add(String tenant, ModelChoice choice, List<Model> models) {
    try {
      models.add(Model.of(choice));
    } catch (IllegalArgumentException e) {
      log.debug("skipping an invalid detection model of tenant {}: {}", tenant, e.getMessage());
    }
  }

  /** Returns the model that applies to a step. */
  public static Model at(List<Model> models, long unixSeconds) {
    Model last = Model.STANDARD;
    for (Model model : models) {
      if (model.unixSeconds() <= unixSeconds) {
        last = model;
      }
    }
    return last;
  }

  /**
   * Adds a choice, which must not be earlier than the others.
   *
   * @throws io.grpc.StatusRuntimeException if the write fails
   */
  public void add(String tenant, ModelChoice choice, String principal) throws InterruptedException {
    var _ =
        documents.change(
            tenant,
            NAME,
            principal,
            known -> {
              List<ModelChoice> before = known.getChoicesList();
              return ModelChoices.newBuilder()
                  .addAllChoices(
                      before.subList(Math.max(0, before.size() - CHOICES_MAX + 1), before.size()))
                  .addChoices(choice)
                  .build();
            });
  }
}
