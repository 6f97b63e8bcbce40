package io.heliograph.alertingruntime.detection.incident;

import io.heliograph.api.v1.Incident;
import java.util.Map;

/** Tells people of incidents. Thread-safe. */
public interface Telling {

  /** An incident has opened, changed or closed. */
  void tell(String tenant, Incident incident);

  /** An incident is still open that people were told of before a restart. */
  void resume(String tenant, Incident incident);

  /** Names a silence that covers what has these labels; empty if there is none. */
  String silence(String tenant, Map<String, String> labels);
}
