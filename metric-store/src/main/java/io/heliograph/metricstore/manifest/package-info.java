/**
 * The manifest lists the block files and the log position that they cover. Publishing a manifest is
 * the store's only commit.
 *
 * <p>Entry point: {@link io.heliograph.metricstore.manifest.ManifestFile}; {@code
 * docs/format/metric-manifest.md} describes the format. Guarded by the store's commit lock.
 */
@NullMarked
package io.heliograph.metricstore.manifest;

import org.jspecify.annotations.NullMarked;
