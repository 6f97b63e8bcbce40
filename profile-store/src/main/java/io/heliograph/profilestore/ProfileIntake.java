package io.heliograph.profilestore;

import io.heliograph.base.log.LogPosition;
import io.heliograph.base.profile.Profile;
import io.heliograph.base.profile.RequestDecoder;
import io.heliograph.base.profile.wire.ProfileException;
import io.heliograph.consumer.FrameReader;
import io.heliograph.consumer.PageStoreConsumer;
import io.heliograph.consumer.RowDeletion;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.profilestore.page.LoggedProfile;
import io.heliograph.profilestore.page.OpenProfiles;
import io.heliograph.storage.engine.LanePart;
import io.heliograph.storage.partition.maintenance.PageEdit;
import java.util.List;

/** Adds the profiles of each frame to its tenant's {@link OpenProfiles}. */
record ProfileIntake(ProfileStoreConfig config) implements PageStoreConsumer.Intake<OpenProfiles> {

  /**
   * A partition ends when its payloads reach a quarter of the size limit. A request is mostly
   * names, which a page compresses and shares, so only this fraction of it counts.
   */
  private static final int PAYLOAD_DIVISOR = 4;

  @Override
  public OpenProfiles newRows(int worker) {
    return new OpenProfiles(config.pageRows());
  }

  /** Each lane would store the tree of every service again, and one thread is fast enough. */
  @Override
  public boolean usesLanes() {
    return false;
  }

  /** A snapshot omits the store until it has data. */
  @Override
  public boolean isOptional() {
    return true;
  }

  @Override
  public List<LanePart<OpenProfiles>> distribute(
      IngestFrame frame, LogPosition position, int lanes, FrameReader reader) {
    return List.of(
        new LanePart<>(
            0,
            Math.ceilDiv(frame.payloadLength(), PAYLOAD_DIVISOR),
            stripe -> {
              List<LoggedProfile> profiles =
                  decode(frame, position, reader).stream()
                      .map(sent ->
                          LoggedProfile.of(sent, position.offset(), frame.receivedUnixNanos()))
                      .toList();
              stripe.rows().add(profiles);
              profiles.forEach(profile -> profile.forEachTime(stripe::noteTime));
            }));
  }

  private static List<Profile> decode(IngestFrame frame, LogPosition position, FrameReader reader) {
    if (frame.formatVersion() != IngestFrame.PROFILE_REQUEST) {
      reader.rejectFormat(frame, position);
      return List.of();
    }
    try {
      return RequestDecoder.decode(frame.payload(), frame.payloadOffset(), frame.payloadLength());
    } catch (ProfileException e) {
      reader.rejectMalformed(frame, position, e);
      return List.of();
    }
  }

  @Override
  public PageEdit deletion(RowDeletion deletion) {
    return new SampleDeletion(SampleSelection.of(deletion.filter(), deletion.range()));
  }
}
