/**
 * Conditions that stop retention, backups or readiness, each with its remedy. All are immutable.
 *
 * <p>Starting point: {@link io.heliograph.base.blocker.Blocker}.
 */
@NullMarked
package io.heliograph.base.blocker;

import org.jspecify.annotations.NullMarked;
