package dev.kvorum.operator.fake;

import dev.kvorum.operator.config.OperatorSettings;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.time.Duration;
import java.util.Map;

/** The operator's default settings, except for the polling interval, the Lease's renew deadline and the node image. */
public final class FakeSettings {

    static final String IMAGE = "kvorum/kv-node:0.1.0";

    private FakeSettings() {}

    public static OperatorSettings of(Duration pause, Duration renewDeadline) {
        return of(pause, renewDeadline, IMAGE);
    }

    static OperatorSettings of(Duration pause, Duration renewDeadline, String nodeImage) {
        Map<String, String> properties = Map.of(
                "kvorum.operator.node-image", nodeImage,
                "kvorum.operator.poll-while-settling", pause.toString(),
                "kvorum.operator.poll-at-rest", pause.toString(),
                "kvorum.operator.lease.renew-deadline", renewDeadline.toString());
        return new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withSources(new PropertiesConfigSource(properties, "test"))
                .withMapping(OperatorSettings.class)
                .build()
                .getConfigMapping(OperatorSettings.class);
    }
}
