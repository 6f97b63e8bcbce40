package io.heliograph.alerting.yaml;

/** A file that can't be understood. The message begins with the place. */
public final class YamlException extends IllegalArgumentException {

  private static final long serialVersionUID = 1L;

  private final transient Place place;
  private final String problem;

  YamlException(Place place, String problem) {
    super(place + ": " + problem);
    this.place = place;
    this.problem = problem;
  }

  public Place place() {
    return place;
  }

  /** The message without the place. */
  public String problem() {
    return problem;
  }
}
