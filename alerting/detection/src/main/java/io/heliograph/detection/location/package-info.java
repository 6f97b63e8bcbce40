/**
 * Tracks which nodes, zones and other locations are anomalous. It runs on the detector's thread.
 *
 * <p>Starting point: {@link io.heliograph.detection.location.LocationMonitor}.
 */
@NullMarked
package io.heliograph.detection.location;

import org.jspecify.annotations.NullMarked;
