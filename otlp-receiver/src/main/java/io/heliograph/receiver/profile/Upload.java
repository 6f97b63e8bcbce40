package io.heliograph.receiver.profile;

import io.heliograph.base.profile.Origin;
import io.heliograph.base.profile.ProfileType;
import java.util.List;

/**
 * The facts about a pprof file that its request states, because the file lacks them.
 *
 * @param startUnixNanos 0 to use the file's time and duration
 * @param isDelta whether the sender says that counters cover only the time since its last upload
 * @param types corrects the type that a sample type of the file, given by its name, would get
 */
record Upload(
    Origin origin, long startUnixNanos, long durationNanos, boolean isDelta, Types types) {
  interface Types {
    ProfileType correct(String statedName, ProfileType type);
  }

  static Upload of(Origin origin) {
    return new Upload(origin, 0, 0, false, (_, type) -> type);
  }

  /**
   * Go's mutex and block profiles have the same sample types, so only the request tells them apart.
   *
   * @param hint a name that begins with {@code mutex} or {@code block}; any other changes nothing
   */
  static ProfileType ofLock(ProfileType type, String hint) {
    for (String kind : List.of("mutex", "block")) {
      if (hint.startsWith(kind) && type.name().startsWith("lock_")) {
        return new ProfileType(type.name().replace("lock", kind), type.unit(), type.aggregation());
      }
    }
    return type;
  }
}
