package io.heliograph.detection;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;

/**
 * Which settings each service goes by: half of them, chosen by a hash of their names, may go by a
 * candidate's. Learning doesn't depend on it.
 *
 * @param present of all services, or of the other half
 * @param candidate the same as the present ones if there is none
 */
public record ServiceSettings(DetectorSettings present, DetectorSettings candidate) {

  public static ServiceSettings all(DetectorSettings settings) {
    return new ServiceSettings(settings, settings);
  }

  public DetectorSettings of(String service) {
    return !candidate.equals(present) && isCandidates(service) ? candidate : present;
  }

  /** Whether a service is of the candidate's half. */
  public static boolean isCandidates(String service) {
    return (Hashing.murmur3_32_fixed().hashString(service, StandardCharsets.UTF_8).asInt() & 1)
        == 1;
  }
}
