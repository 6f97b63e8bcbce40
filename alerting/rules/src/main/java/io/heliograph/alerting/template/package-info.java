/**
 * The templates in labels and annotations of alerts: Go's, with the functions and the data that
 * Prometheus adds.
 *
 * <p>Starting points: {@link io.heliograph.alerting.template.Template} is one, {@link
 * io.heliograph.alerting.template.TemplateContext} what it can ask for. Both are immutable.
 */
@NullMarked
package io.heliograph.alerting.template;

import org.jspecify.annotations.NullMarked;
