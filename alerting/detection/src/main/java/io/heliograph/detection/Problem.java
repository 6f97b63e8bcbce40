package io.heliograph.detection;

/** A period in which a service had a confirmed problem. */
public record Problem(String service, long fromUnixSeconds, long toUnixSeconds) {

  public boolean covers(String other, long unixSeconds) {
    return service.equals(other) && fromUnixSeconds <= unixSeconds && unixSeconds <= toUnixSeconds;
  }
}
