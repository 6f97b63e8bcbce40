/**
 * Commands that check and test rule files locally, using the {@code alerting} modules.
 *
 * <p>Start with {@link io.heliograph.cli.rule.RulesCommand}. Output and exit statuses match
 * Prometheus's promtool.
 */
@NullMarked
package io.heliograph.cli.rule;

import org.jspecify.annotations.NullMarked;
