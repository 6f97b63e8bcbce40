package io.heliograph.alertingruntime.health;

import java.util.Locale;

/** The work behind notifications that no user has defined, so that no rule shows its failure. */
public enum BackgroundCheck {
  DETECTION("anomaly detection", "anomalies open no incident"),
  STATES("the check of states", "failing jobs and quiet services open no incident"),
  ERRORS("the check of error groups", "new and regressed errors may notify nobody"),
  ROOT_CAUSES("root-cause analysis", "incidents lack their root cause");

  final String title;
  final String consequence;

  BackgroundCheck(String title, String consequence) {
    this.title = title;
    this.consequence = consequence;
  }

  /** The value of the metrics' label {@code check}. */
  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
