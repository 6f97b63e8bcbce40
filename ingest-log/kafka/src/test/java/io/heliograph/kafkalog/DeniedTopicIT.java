package io.heliograph.kafkalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.heliograph.kafkabrokers.LocalBrokers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A topic that an ACL hides must not look like one that was deleted. */
@Timeout(180)
class DeniedTopicIT {

  private static LocalBrokers brokers;

  @BeforeAll
  static void startBroker(@TempDir Path data) {
    brokers =
        LocalBrokers.start(
            data,
            1,
            Map.of(
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:ANONYMOUS;User:root",
                "listener.security.protocol.map", "CLIENT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                "sasl.enabled.mechanisms", "PLAIN",
                "sasl.mechanism.inter.broker.protocol", "PLAIN",
                "listener.name.client.plain.sasl.jaas.config",
                    login("root").replace(";", " user_root=\"test\" user_server=\"test\";")));
  }

  @AfterAll
  static void stopBroker() {
    brokers.close();
  }

  private static String login(String user) {
    return "%s required username=\"%s\" password=\"test\";"
        .formatted(PlainLoginModule.class.getName(), user);
  }

  private static KafkaLogConfig topic(String name, String user) {
    return new KafkaLogConfig(
        brokers.addresses(),
        name,
        1,
        Duration.ofDays(1),
        true,
        Map.of(
            "security.protocol", "SASL_PLAINTEXT",
            "sasl.mechanism", "PLAIN",
            "sasl.jaas.config", login(user)),
        Topics.TIMEOUT,
        ClientFactory.KAFKA);
  }

  private static UUID create(String name) throws InterruptedException {
    try (TopicProbe probe = TopicProbe.open(topic(name, "root"))) {
      return probe.id();
    }
  }

  /** Gives the user "server" all permissions on one topic, and waits until the broker knows. */
  private static void allow(Admin root, String topic) throws Exception {
    AclBinding acl =
        new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
            new AccessControlEntry("User:server", "*", AclOperation.ALL, AclPermissionType.ALLOW));
    root.createAcls(List.of(acl)).all().get();
    await()
        .atMost(Topics.TIMEOUT)
        .until(() -> !root.describeAcls(acl.toFilter()).values().get().isEmpty());
  }

  @Test
  void otherTopic_isMissingOnlyOnceItIsDeleted() throws Exception {
    UUID production = create("production");
    KafkaLogConfig mistyped = topic("prodcution", "server");
    try (Admin root = KafkaClients.admin(topic("production", "root"));
        Admin server = KafkaClients.admin(mistyped)) {
      allow(root, mistyped.topic());
      try (TopicProbe probe = TopicProbe.open(mistyped)) {
        assertThat(probe.nameOf(probe.id())).hasValue(mistyped.topic());

        Uuid id =
            new Uuid(production.getMostSignificantBits(), production.getLeastSignificantBits());
        assertThatThrownBy(() ->
                server.describeTopics(TopicCollection.ofTopicIds(List.of(id))).allTopicIds().get())
            .as("the admin client's result; once it reports the denial, it can replace TopicLookup")
            .hasCauseInstanceOf(UnknownTopicIdException.class);
        assertThatThrownBy(() -> probe.nameOf(production))
            .isInstanceOf(IOException.class)
            .hasMessageContainingAll("still exists, but Kafka denies", "grant Describe");

        // A recovery needs no permission on the topic that was lost.
        root.deleteTopics(List.of("production")).all().get();
        await()
            .atMost(Topics.TIMEOUT)
            .ignoreException(IOException.class)
            .until(() -> probe.nameOf(production).isEmpty());
      }
    }
  }

  @Test
  void ownTopic_thatIsDenied_isReportedWithTheRemedy_andNotCreated() throws Exception {
    var _ = create("denied");

    assertThatThrownBy(() -> TopicProbe.open(topic("denied", "server")))
        .isInstanceOf(TopicException.class)
        .hasRootCauseInstanceOf(TopicAuthorizationException.class)
        .hasMessageContainingAll("cannot be opened", "grant the ACLs");
  }
}
