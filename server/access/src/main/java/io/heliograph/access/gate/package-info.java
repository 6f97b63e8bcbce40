/**
 * Lets requests in or refuses them. {@code Needs} says what each route and method takes, {@link
 * io.heliograph.access.gate.Gate} decides, and two adapters put it in front of HTTP and gRPC. All
 * of it runs on the thread that reads the request, and never blocks.
 */
@NullMarked
package io.heliograph.access.gate;

import org.jspecify.annotations.NullMarked;
