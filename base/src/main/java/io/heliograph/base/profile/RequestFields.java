package io.heliograph.base.profile;

/** The field numbers of an encoded request. They never change. */
final class RequestFields {
  // Request. Up to the profiles, the numbers are those of all OTLP requests.
  static final int RESOURCES = 1;
  static final int DICTIONARY = 2;

  // ResourceProfiles
  static final int RESOURCE = 1;
  static final int SCOPES = 2;

  // ScopeProfiles
  static final int SCOPE = 1;
  static final int PROFILES = 2;

  // Profile
  static final int TYPE = 1;
  static final int UNIT = 2;
  static final int AGGREGATION = 3;
  static final int START = 4;
  static final int DURATION = 5;
  static final int PERIOD = 6;
  static final int VALUES = 7;
  static final int STACKS = 8;
  static final int ATTRIBUTE_SETS = 9;
  static final int SPAN_IDS = 10;
  static final int TIMES = 11;

  // Dictionary
  static final int STRINGS = 1;
  static final int FRAMES = 2;
  static final int NODES = 3;
  static final int SETS = 4;

  private RequestFields() {}
}
