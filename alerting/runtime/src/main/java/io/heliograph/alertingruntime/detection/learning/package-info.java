/**
 * Where decisions come from: a service's last week, people's labels, and models that no longer fit.
 *
 * <p>Starting points: {@link io.heliograph.server.detection.learning.LimitLearning}, {@link
 * io.heliograph.server.detection.learning.LabelEffects} and {@link
 * io.heliograph.server.detection.learning.Relearning}. Labels come on any thread; the rest runs on
 * the thread {@code detection}.
 */
@NullMarked
package io.heliograph.server.detection.learning;

import org.jspecify.annotations.NullMarked;
