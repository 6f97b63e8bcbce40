/**
 * The HTTP proxy for requests that leave the deployment.
 *
 * <p>Starting point: {@link io.heliograph.base.net.OutgoingProxy}. All classes are immutable.
 */
@NullMarked
package io.heliograph.base.net;

import org.jspecify.annotations.NullMarked;
