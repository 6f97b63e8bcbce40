package io.heliograph.syntax.file;

/** Thrown for a file that cannot be parsed. The message starts with the position. */
public final class FileSyntaxException extends IllegalArgumentException {

  private static final long serialVersionUID = 1L;

  private final transient FilePosition position;
  private final String problem;

  public FileSyntaxException(FilePosition position, String problem) {
    super(position + ": " + problem);
    this.position = position;
    this.problem = problem;
  }

  public FilePosition position() {
    return position;
  }

  /** The message without the position. */
  public String problem() {
    return problem;
  }
}
