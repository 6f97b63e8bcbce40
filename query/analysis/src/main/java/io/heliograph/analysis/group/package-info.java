/**
 * The namespaces and teams that views filter and group services by. Start at {@link
 * io.heliograph.analysis.group.ServiceGroupApi}, which runs on the query threads.
 */
@NullMarked
package io.heliograph.analysis.group;

import org.jspecify.annotations.NullMarked;
