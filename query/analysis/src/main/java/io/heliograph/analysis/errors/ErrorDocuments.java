package io.heliograph.analysis.errors;

import io.heliograph.analysis.errors.fingerprint.GroupingRules;
import io.heliograph.api.v1.ErrorGroupState;
import io.heliograph.api.v1.ErrorGrouping;
import io.heliograph.api.v1.ErrorMerges;
import io.heliograph.api.v1.ErrorNotifications;
import io.heliograph.api.v1.ErrorStatus;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.query.document.MessageDocuments;
import java.util.Map;
import java.util.function.UnaryOperator;

/** The states of error groups, and each tenant's merged groups and settings. Thread-safe. */
public final class ErrorDocuments {

  /** The kind of the documents with the states of groups. */
  public static final String STATE = "error-group";

  private static final String SETTINGS = "error-settings";
  private static final String NOTIFICATIONS = "notifications";
  private static final String MERGES = "merges";
  private static final String GROUPING = "grouping";

  private static final ErrorGroupState OPEN =
      ErrorGroupState.newBuilder().setStatus(ErrorStatus.ERROR_STATUS_OPEN).build();

  private static final ErrorNotifications DEFAULTS =
      ErrorNotifications.newBuilder().setOnNew(false).setOnRegression(true).build();

  private final MessageDocuments<ErrorGroupState> states;
  private final MessageDocuments<ErrorNotifications> settings;
  private final MessageDocuments<ErrorMerges> merges;
  private final MessageDocuments<ErrorGrouping> grouping;

  public ErrorDocuments(DocumentStore store, DocumentChanges changes) {
    this.states = new MessageDocuments<>(STATE, OPEN, store, changes);
    this.settings = new MessageDocuments<>(SETTINGS, DEFAULTS, store, changes);
    this.merges =
        new MessageDocuments<>(SETTINGS, ErrorMerges.getDefaultInstance(), store, changes);
    this.grouping =
        new MessageDocuments<>(SETTINGS, ErrorGrouping.getDefaultInstance(), store, changes);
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

  /** Whether a group has a state or is merged. Such a group exists even without exceptions. */
  boolean mentions(String tenant, String id) {
    return states.find(tenant, id).isPresent() || merges(tenant).contains(id);
  }

  GroupMerges merges(String tenant) {
    return GroupMerges.of(merges.find(tenant, MERGES).orElse(ErrorMerges.getDefaultInstance()));
  }

  GroupMerges changeMerges(String tenant, String principal, UnaryOperator<GroupMerges> change)
      throws InterruptedException {
    return GroupMerges.of(
        merges.change(
            tenant, MERGES, principal, before -> change.apply(GroupMerges.of(before)).toMessage()));
  }

  /** The rules that a tenant's grouping settings define. */
  public GroupingRules rules(String tenant) {
    return GroupingSettings.rules(grouping(tenant));
  }

  ErrorGrouping grouping(String tenant) {
    return grouping.find(tenant, GROUPING).orElse(ErrorGrouping.getDefaultInstance());
  }

  ErrorGrouping replaceGrouping(String tenant, String principal, ErrorGrouping replacement)
      throws InterruptedException {
    return grouping.change(tenant, GROUPING, principal, _ -> replacement);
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
