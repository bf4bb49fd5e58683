package dev.kvorum.e2e.ground;

import java.nio.file.Path;

/**
 * A checkout of Kvorum, with the version that its images and chart carry.
 *
 * @param home the root of the checkout
 */
public record Release(Path home, String version) {

    /** Asks the launcher of the checkout for its version. */
    public static Release at(Path home) {
        String said = Shell.run(home.resolve("kvorum").toString(), "version")
                .mustSucceed()
                .out();
        return new Release(home, said.strip().substring("kvorum ".length()));
    }

    public String nodeImage() {
        return "kvorum/kv-node:" + version;
    }

    public String operatorImage() {
        return "kvorum/operator:" + version;
    }
}
