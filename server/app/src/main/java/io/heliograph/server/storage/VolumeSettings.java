package io.heliograph.server.storage;

import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import io.heliograph.storage.lifetime.VolumeLimit;
import java.io.File;

/**
 * The settings whose value {@code auto} follows from the volume of the data directory, which must
 * exist. Immutable.
 */
public record VolumeSettings(long logBytes, long segmentBytes, long minFreeBytes, long cacheBytes) {

  public static VolumeSettings of(Settings settings) {
    File directory = new File(settings.text(ConfigKey.DATA_DIR));
    return of(settings, directory.getTotalSpace(), directory.getUsableSpace());
  }

  static VolumeSettings of(Settings settings, long volumeBytes, long freeBytes) {
    long fourSegmentsBytes = 4 * settings.sizeBytes(ConfigKey.INGEST_LOG_SEGMENT_SIZE, 0);
    long logBytes =
        settings.sizeBytes(
            ConfigKey.INGEST_LOG_MAX_SIZE,
            Math.max(fourSegmentsBytes, VolumeLimit.defaultLogBytes(volumeBytes)));
    return new VolumeSettings(
        logBytes,
        settings.sizeBytes(
            ConfigKey.INGEST_LOG_SEGMENT_SIZE, VolumeLimit.defaultSegmentBytes(logBytes)),
        settings.sizeBytes(
            ConfigKey.INGEST_LOG_MIN_FREE_SPACE, VolumeLimit.defaultMinFreeBytes(volumeBytes)),
        settings.sizeBytes(
            ConfigKey.OBJECT_STORE_CACHE_SIZE,
            VolumeLimit.defaultCacheBytes(volumeBytes, freeBytes)));
  }
}
