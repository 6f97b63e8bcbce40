package io.heliograph.server;

import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.server.Route;
import com.linecorp.armeria.server.Server;
import com.linecorp.armeria.server.ServiceConfig;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lists a running server's gRPC methods, HTTP methods and paths, and native API parameters, by port
 * setting. Confined to one thread.
 */
final class ServedNames {

  private static final String API = "/api/heliograph/v1/";
  private static final String UNKNOWN = "a-parameter-that-nothing-has";

  /** A path that is a call of gRPC: package, service and method. */
  private static final String CALL = "/[\\w.]+\\.[A-Z]\\w*/[A-Z]\\w*";

  /** The API's error for an unknown parameter, which lists the valid ones. */
  private static final Pattern KNOWN_PARAMETERS =
      Pattern.compile("unknown parameter \\(expected: ([a-z_, ]+)\\)");

  private final Set<String> names = new HashSet<>();
  private final ServerClient client;

  private ServedNames(ServerClient client) {
    this.client = client;
  }

  static Set<String> of(HeliographServer server) throws Exception {
    try (ServerClient client = ServerClient.of(server)) {
      ServedNames served = new ServedNames(client);
      Object receiver = ((Optional<?>) part(server, "receiver")).orElseThrow();
      served.addCalls((io.grpc.Server) part(part(receiver, "grpc"), "server"));
      served.addRoutes("otlp-http-address", (Server) part(part(receiver, "http"), "server"));
      served.addRoutes("query-address", (Server) part(part(server, "queryPort"), "server"));
      return served.names;
    }
  }

  /** Uses reflection: only the libraries' servers list all routes, and they are not exposed. */
  private static Object part(Object owner, String field) throws ReflectiveOperationException {
    Field found = owner.getClass().getDeclaredField(field);
    found.setAccessible(true);
    return found.get(owner);
  }

  private void addCalls(io.grpc.Server server) {
    for (var service : server.getServices()) {
      for (var method : service.getMethods()) {
        addCall("otlp-grpc-address", method.getMethodDescriptor().getFullMethodName());
      }
    }
  }

  private void addCall(String port, String serviceAndMethod) {
    names.add(port + " " + serviceAndMethod.replace('/', ' '));
  }

  private void addRoutes(String port, Server server) throws IOException, InterruptedException {
    for (ServiceConfig service : server.config().serviceConfigs()) {
      Route route = service.route();
      // Path parameter names are not part of the API.
      String path = route.patternString().replaceAll(":[^/]+|\\{[^}]+}", "{}");
      // Requests under such a path are rejected, or resolve to a UI file or an API call: see below.
      if (path.endsWith("/*")) {
        continue;
      }
      if (path.matches(CALL)) {
        addCall(port, path.substring(1));
        addJsonCall(port, path);
        continue;
      }
      List<HttpMethod> methods = methods(route, path);
      for (HttpMethod method : methods) {
        names.add(port + " " + path + " " + method);
      }
      if (path.startsWith(API) && methods.contains(HttpMethod.GET)) {
        addParameters(port, path);
      }
    }
  }

  /** A route for all methods may still reject some. API routes list theirs in the Allow header. */
  private List<HttpMethod> methods(Route route, String path)
      throws IOException, InterruptedException {
    if (!route.methods().equals(HttpMethod.knownMethods())) {
      return route.methods().stream().sorted().toList();
    }
    if (path.startsWith(API)) {
      String allowed =
          client.postQuery(path.replace("{}", "0"), "").headers().firstValue("allow").orElse("GET");
      return Arrays.stream(allowed.split(", ")).map(HttpMethod::valueOf).toList();
    }
    return List.of(path.startsWith("/v1/") ? HttpMethod.POST : HttpMethod.GET);
  }

  /** Every API call accepts a JSON POST; other methods are rejected only for known calls. */
  private void addJsonCall(String port, String call) throws IOException, InterruptedException {
    String path = API + call.replaceFirst("^/heliograph\\.v1\\.", "");
    if (client.get(path).statusCode() == 405) {
      names.add(port + " " + path.replaceFirst("/(\\w+)$", "/ $1"));
    }
  }

  private void addParameters(String port, String path) throws IOException, InterruptedException {
    // Without a language no plan is made.
    HttpResponse<String> rejection =
        client.get(path.replace("{}", "0") + "?language=search&" + UNKNOWN);
    Matcher known = KNOWN_PARAMETERS.matcher(rejection.body());
    if (!known.find()) {
      throw new IllegalStateException(
          path + ": " + rejection.body() + " (expected: a rejection that names the parameters)");
    }
    for (String parameter : known.group(1).split(", ")) {
      if (!parameter.equals("none")) {
        names.add(port + " " + path + " ?" + parameter);
      }
    }
  }
}
