package io.heliograph.server.http;

import java.util.List;
import java.util.Map;

/** Whether the server can do its work. Thread-safe. */
public interface Readiness {

  /** Why data cannot be taken and stored, by part; empty while it can. */
  Map<String, String> troubles();

  /** Warnings for an operator while data is taken and stored, a line each. */
  List<String> notices();

  /** Why answers lack something that was acknowledged, by store; empty while they are whole. */
  Map<String, String> queryTroubles();
}
