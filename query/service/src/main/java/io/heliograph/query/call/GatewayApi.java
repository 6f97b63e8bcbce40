package io.heliograph.query.call;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a class that the gateway may use in addition to the gRPC API: stateless rules, such as
 * metric naming, that both must apply alike. {@code ArchitectureTest} rejects any other use of the
 * query service by the gateway.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface GatewayApi {}
