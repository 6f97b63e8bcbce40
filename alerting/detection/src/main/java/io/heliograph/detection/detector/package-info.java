/**
 * Weighs the evidence of each service, and groups alerts into incidents.
 *
 * <p>Starting point: {@link io.heliograph.detection.detector.Detector}. It knows no store: its
 * caller hands over a tenant's steps in the order of time, on one thread.
 */
@NullMarked
package io.heliograph.detection.detector;

import org.jspecify.annotations.NullMarked;
