package dev.kvorum.e2e.ground;

import dev.kvorum.testkit.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A way to install the operator on a Kubernetes cluster and to remove it again: Helm or kustomize. */
sealed interface Delivery {

    String NAMESPACE = "kvorum-system";
    String RELEASE = "kvorum-operator";

    void install();

    /** Uninstalls the operator. Helm leaves the CRD and all KVClusters in place; kustomize deletes them. */
    void remove();

    /** Installs the operator with Helm. */
    record Chart(Kubectl kubectl, Path home) implements Delivery {

        private static final Duration LIMIT = Duration.ofMinutes(3);

        static boolean isHere() {
            return Shell.has("helm");
        }

        @Override
        public void install() {
            String chart = home.resolve("charts/kvorum-operator").toString();
            helm("install", RELEASE, chart, "--namespace", NAMESPACE, "--create-namespace", "--wait")
                    .mustSucceed();
        }

        @Override
        public void remove() {
            helm("uninstall", RELEASE, "--namespace", NAMESPACE, "--ignore-not-found");
        }

        Shell.Result helm(String... arguments) {
            return Shell.of("helm")
                    .arguments(arguments)
                    .environment(kubectl.environment())
                    .runWithin(LIMIT);
        }

        @Override
        public String toString() {
            return "the chart, by Helm";
        }
    }

    /** Installs the operator with kubectl alone. Removing it also deletes the CRD, and so every cluster. */
    record Kustomize(Kubectl kubectl, Path home) implements Delivery {

        @Override
        public void install() {
            kubectl.run("apply", "--server-side", "-k", base()).mustSucceed();
            for (String plural : List.of("kvclusters", "kvusers", "kvbackups", "kvrestores")) {
                kubectl.run("wait", "--for=condition=Established", "crd/" + plural + ".kvorum.dev", "--timeout=30s")
                        .mustSucceed();
            }
            kubectl.run("rollout", "status", "deployment/" + RELEASE, "-n", NAMESPACE, "--timeout=120s")
                    .mustSucceed();
        }

        @Override
        public void remove() {
            kubectl.run("delete", "-k", base(), "--wait=false");
        }

        private String base() {
            return home.resolve("charts/kustomize").toString();
        }

        @Override
        public String toString() {
            return "the kustomize base, by kubectl";
        }
    }
}
