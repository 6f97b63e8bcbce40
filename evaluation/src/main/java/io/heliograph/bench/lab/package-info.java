/**
 * Scores root-cause analysis and anomaly detection on recordings of the fault lab, {@code
 * evaluation/lab}.
 *
 * <p>Starting point: {@link io.heliograph.bench.lab.LabBench}, confined to one thread.
 */
@NullMarked
package io.heliograph.bench.lab;

import org.jspecify.annotations.NullMarked;
