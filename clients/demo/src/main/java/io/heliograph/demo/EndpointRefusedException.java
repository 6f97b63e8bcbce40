package io.heliograph.demo;

/** Thrown when exports have failed for so long that the demo gives up. */
final class EndpointRefusedException extends Exception {
  private static final long serialVersionUID = 1;

  EndpointRefusedException(String message) {
    super(message);
  }
}
