package io.heliograph.receiver.loki;

import io.heliograph.receiver.translation.Defect;

/** Why a line or a whole stream is dropped. */
enum StreamDefect implements Defect {
  MALFORMED_LABELS("the labels are not of the form {name=\"value\", name=\"value\"}"),
  NO_LABELS("there are no labels"),
  TIME_OUT_OF_RANGE("the time is not between 1970 and 2262");

  private final String description;

  StreamDefect(String description) {
    this.description = description;
  }

  @Override
  public String description() {
    return description;
  }
}
