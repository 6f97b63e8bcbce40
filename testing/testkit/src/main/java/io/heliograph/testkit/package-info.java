/**
 * Tools for reproducible tests. {@link io.heliograph.testkit.VirtualClock} replaces the system
 * clock, and {@link io.heliograph.testkit.Seeds} provides random numbers and prints the seed that
 * reproduces a failure.
 *
 * <p>Subpackages provide a fault-injecting file system ({@link io.heliograph.testkit.fs}),
 * telemetry with ground truth ({@link io.heliograph.testkit.otlp}), Prometheus remote write ({@link
 * io.heliograph.testkit.prometheus}) and requests for every protocol ({@link
 * io.heliograph.testkit.requests}).
 */
@NullMarked
package io.heliograph.testkit;

import org.jspecify.annotations.NullMarked;
