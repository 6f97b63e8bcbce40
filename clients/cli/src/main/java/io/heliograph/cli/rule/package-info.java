/**
 * The commands for rule files, on {@code alerting}; they ask no server.
 *
 * <p>Starting point: {@link io.heliograph.cli.rule.RulesCommand}. Their output and exit status
 * match Prometheus's promtool.
 */
@NullMarked
package io.heliograph.cli.rule;

import org.jspecify.annotations.NullMarked;
