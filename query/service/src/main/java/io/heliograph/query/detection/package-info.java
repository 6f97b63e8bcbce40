/**
 * The anomaly detection API: incidents, baselines and models.
 *
 * <p>Starting points: {@link io.heliograph.query.detection.DetectionApi} implements the service,
 * and the server provides {@link io.heliograph.query.detection.Detection}.
 */
@NullMarked
package io.heliograph.query.detection;

import org.jspecify.annotations.NullMarked;
