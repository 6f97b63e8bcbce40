package io.heliograph.profilestore.page;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.base.profile.Profile;
import io.heliograph.base.profile.Sample;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.Slice;
import java.util.function.LongConsumer;

/**
 * A profile, and the offset of the frame that had it.
 *
 * @param profile has a start
 */
public record LoggedProfile(Profile profile, long logOffset) {

  static final Bytes SERVICE_NAME = Bytes.utf8(ServiceScope.SERVICE_NAME);

  /** Gives a profile without a start the time at which its frame was received. */
  public static LoggedProfile of(Profile sent, long logOffset, long receivedUnixNanos) {
    long start = sent.startUnixNanos() == 0 ? receivedUnixNanos : sent.startUnixNanos();
    return new LoggedProfile(
        new Profile(
            sent.origin(), sent.type(), start, sent.durationNanos(), sent.period(), sent.samples()),
        logOffset);
  }

  /** The name of its service; empty if it has none. */
  Bytes service() {
    Bytes resource = profile.origin().resource();
    AttributesView attributes =
        new AttributesView()
            .wrapValues(new Slice().wrap(resource.unsafeArray(), 0, resource.length()));
    Slice name = attributes.string(SERVICE_NAME.unsafeArray()).orElseGet(Slice::new);
    return Bytes.copyOf(name.array(), name.offset(), name.length());
  }

  /** Whether its scope or a sample may have a {@code service.name} too. */
  boolean mayHaveOtherServiceName() {
    return hasKey(profile.origin().scope())
        || profile.samples().stream().anyMatch(sample -> hasKey(sample.attributes()));
  }

  private static boolean hasKey(Bytes message) {
    return com.google.common.primitives.Bytes.indexOf(
            message.unsafeArray(), SERVICE_NAME.unsafeArray())
        >= 0;
  }

  /** Its rows in a page, unless some samples differ only in their values. */
  int rowCount() {
    return Math.max(1, profile.samples().size());
  }

  /** The size of all rows' attributes. Samples share them, but a page has a value for each row. */
  long attributeBytes() {
    return profile.samples().stream().mapToLong(sample -> sample.attributes().length()).sum();
  }

  /** Passes the time of each row. A row without a time has the start of the profile. */
  public void forEachTime(LongConsumer times) {
    if (profile.samples().isEmpty()) {
      times.accept(profile.startUnixNanos());
    }
    for (Sample sample : profile.samples()) {
      times.accept(sample.unixNanos() == 0 ? profile.startUnixNanos() : sample.unixNanos());
    }
  }
}
