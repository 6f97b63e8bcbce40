package io.heliograph.detection;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;

/**
 * Assigns settings to services. In a canary rollout, half of the services, chosen by a hash of
 * their names, use the candidate's settings. The assignment does not affect training.
 *
 * @param active the active settings, used by all services outside the canary half
 * @param candidate the canary's settings; equal to the active settings if there is no canary
 */
public record ServiceSettings(DetectorSettings active, DetectorSettings candidate) {

  public static ServiceSettings all(DetectorSettings settings) {
    return new ServiceSettings(settings, settings);
  }

  public DetectorSettings of(String service) {
    return !candidate.equals(active) && isCandidates(service) ? candidate : active;
  }

  /**
   * Whether a service is in the canary half. It stays there when a namesake turns {@code cart} into
   * {@code shop/cart}.
   */
  public static boolean isCandidates(String service) {
    String plain = service.substring(service.lastIndexOf('/') + 1);
    return (Hashing.murmur3_32_fixed().hashString(plain, StandardCharsets.UTF_8).asInt() & 1) == 1;
  }
}
