/**
 * Where decisions come from: a service's last week, people's labels, and models that no longer fit.
 *
 * <p>Starting points: {@link io.heliograph.alertingruntime.detection.learning.LimitLearning},
 * {@link io.heliograph.alertingruntime.detection.learning.LabelEffects} and {@link
 * io.heliograph.alertingruntime.detection.learning.Relearning}. Labels come on any thread; the rest
 * runs on the thread {@code detection}.
 */
@NullMarked
package io.heliograph.alertingruntime.detection.learning;

import org.jspecify.annotations.NullMarked;
