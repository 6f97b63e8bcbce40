package io.heliograph.detection;

/** A time in which something was really wrong with a service. */
public record Problem(String service, long fromUnixSeconds, long toUnixSeconds) {

  public boolean covers(String other, long unixSeconds) {
    return service.equals(other) && fromUnixSeconds <= unixSeconds && unixSeconds <= toUnixSeconds;
  }
}
