/**
 * {@code DependencyService}: the databases, queues and external hosts of the service graph.
 *
 * <p>{@link io.heliograph.analysis.dependency.DependencyApi} is the entry point. It runs on query
 * threads.
 */
@NullMarked
package io.heliograph.analysis.dependency;

import org.jspecify.annotations.NullMarked;
