package io.heliograph.syntax.file;

/** A file that can't be understood. The message begins with the place. */
public final class FileSyntaxException extends IllegalArgumentException {

  private static final long serialVersionUID = 1L;

  private final transient Place place;
  private final String problem;

  public FileSyntaxException(Place place, String problem) {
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
