package io.heliograph.logql.template;

import java.time.Instant;
import java.util.Map;

/** The data that a template can see: a log line and its labels. */
public interface TemplateData {

  /** The value of a label, empty if there is none. */
  String label(String name);

  /** All labels, ordered by name. */
  Map<String, String> labels();

  /** The line, with the changes of the stages so far. */
  String line();

  /** Time of the line. */
  long unixNanos();

  /** The current time. */
  Instant now();
}
