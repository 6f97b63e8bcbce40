package io.heliograph.analysis.errors;

import io.heliograph.api.v1.ErrorGroupState;
import io.heliograph.api.v1.ErrorNotifications;
import io.heliograph.api.v1.ErrorStatus;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.query.document.MessageDocuments;
import java.util.Map;
import java.util.function.UnaryOperator;

/** The states of error groups, and each tenant's notification settings. Thread-safe. */
public final class ErrorDocuments {

  private static final String STATE = "error-group";
  private static final String SETTINGS = "error-settings";
  private static final String NOTIFICATIONS = "notifications";

  private static final ErrorGroupState OPEN =
      ErrorGroupState.newBuilder().setStatus(ErrorStatus.ERROR_STATUS_OPEN).build();

  private static final ErrorNotifications DEFAULTS =
      ErrorNotifications.newBuilder().setOnNew(false).setOnRegression(true).build();

  private final MessageDocuments<ErrorGroupState> states;
  private final MessageDocuments<ErrorNotifications> settings;

  public ErrorDocuments(DocumentStore store, DocumentChanges changes) {
    this.states = new MessageDocuments<>(STATE, OPEN, store, changes);
    this.settings = new MessageDocuments<>(SETTINGS, DEFAULTS, store, changes);
  }

  /** The tenants that may have such documents. */
  public Iterable<String> tenants() {
    return states.tenants();
  }

  /** The stored states by group ID. */
  public Map<String, ErrorGroupState> states(String tenant) {
    return states.all(tenant);
  }

  /** A group without a document is open. */
  ErrorGroupState state(String tenant, String id) {
    return states.find(tenant, id).orElse(OPEN);
  }

  ErrorGroupState change(
      String tenant, String id, String principal, UnaryOperator<ErrorGroupState> change)
      throws InterruptedException {
    return states.change(tenant, id, principal, change);
  }

  void delete(String tenant, String id) throws InterruptedException {
    states.delete(tenant, id);
  }

  ErrorNotifications notifications(String tenant) {
    return settings
        .find(tenant, NOTIFICATIONS)
        .map(stored -> DEFAULTS.toBuilder().mergeFrom(stored).build())
        .orElse(DEFAULTS);
  }

  /** Changes the settings that {@code given} has. */
  ErrorNotifications change(
      String tenant, ErrorNotifications given, String principal, long nowUnixNanos)
      throws InterruptedException {
    return settings.change(
        tenant,
        NOTIFICATIONS,
        principal,
        before -> {
          ErrorNotifications.Builder after =
              DEFAULTS.toBuilder().mergeFrom(before).mergeFrom(given);
          long since = before.getOnNew() ? before.getOnNewSinceUnixNano() : nowUnixNanos;
          return after.setOnNewSinceUnixNano(after.getOnNew() ? since : 0).build();
        });
  }
}
