package io.heliograph.alertingruntime.detection.incident;

import io.heliograph.api.v1.Incident;
import io.heliograph.base.tenant.TenantScope;
import java.util.Map;

/** Sends notifications for incidents. Thread-safe. */
public interface IncidentNotifier {

  /** Notifies that an incident has opened, changed or closed. */
  void sendNotification(String tenant, Incident incident);

  /** Resumes tracking an open incident whose notification was sent before a restart. */
  void resume(String tenant, Incident incident);

  /** Returns the name of a silence that matches these labels; empty if there is none. */
  String silence(TenantScope scope, Map<String, String> labels);

  /** Returns the name of a silence that covers a detected incident in a scope; else empty. */
  String silence(TenantScope scope, Incident stored);
}
