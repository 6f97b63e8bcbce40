/**
 * Learned detection in the running server: the series counted from spans go, step by step, to a
 * detector for each tenant; its findings become incidents, and people are told.
 *
 * <p>Starting point: {@link io.heliograph.alertingruntime.detection.ServerDetection}. The packages
 * below, in the order of the data: {@code step}, {@code scoring}, {@code incident}, {@code
 * learning}, {@code decision}. Trials of other models and the API's answers are here. One thread,
 * {@code detection}, scores.
 */
@NullMarked
package io.heliograph.alertingruntime.detection;

import org.jspecify.annotations.NullMarked;
