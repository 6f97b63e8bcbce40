package io.heliograph.cli.rollout;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The entry point of the chart's Job that generates the missing keys of a Secret. It never replaces
 * one. The class name and the arguments must keep working, as for {@link RolloutJob}.
 */
@Command(name = "keys")
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class KeysJob implements Callable<Integer> {

  private static final int KEY_BYTES = 32;

  private final SecureRandom random = new SecureRandom();

  @Mixin private final KubernetesOptions kubernetes = new KubernetesOptions();

  @Option(names = "--secret", required = true, description = "the name of the Secret")
  private String name;

  @Parameters(arity = "1..*", description = "the keys that it must have")
  private List<String> keys;

  private KeysJob() {}

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new KeysJob()).execute(arguments));
  }

  /** Of two concurrent Jobs, one fails with a conflict. Its retry finds the other's keys. */
  @Override
  public Integer call() throws IOException, GeneralSecurityException, InterruptedException {
    KubernetesApi api = kubernetes.open();
    JsonNode existing = api.get("secrets", name);
    ObjectNode secret = JsonNodeFactory.instance.objectNode();
    ObjectNode metadata = secret.putObject("metadata").put("name", name);
    // An earlier chart rendered the Secret. Argo CD would prune it, now that no manifest has it.
    metadata
        .putObject("annotations")
        .put("argocd.argoproj.io/sync-options", "Prune=false,Delete=false")
        .put("argocd.argoproj.io/compare-options", "IgnoreExtraneous");
    ObjectNode added = secret.putObject("stringData");
    keys.stream()
        .filter(key -> !existing.path("data").has(key))
        .forEach(key -> added.put(key, newKey()));
    if (existing.isMissingNode()) {
      api.create("secrets", secret.toString());
    } else {
      metadata.set("resourceVersion", existing.at("/metadata/resourceVersion"));
      api.patch("secrets", name, secret.toString());
    }
    return 0;
  }

  private String newKey() {
    byte[] key = new byte[KEY_BYTES];
    random.nextBytes(key);
    return HexFormat.of().formatHex(key);
  }
}
