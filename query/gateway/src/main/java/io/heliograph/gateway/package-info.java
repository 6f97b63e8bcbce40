/**
 * The query API over HTTP, in its own JSON and as the APIs that other systems' clients speak.
 *
 * <p>Starting point: {@link io.heliograph.gateway.Gateway}. Everything here is a client of the gRPC
 * API, on a channel within the process: tenancy, consistency, budgets and errors are handled once,
 * by the query service, and only translated here. The exceptions are the state of rules and
 * readiness, which the server hands in. Runs on Armeria's event loops and never blocks them.
 */
@NullMarked
package io.heliograph.gateway;

import org.jspecify.annotations.NullMarked;
