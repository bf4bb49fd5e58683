package dev.kvorum.cli.kube;

import dev.kvorum.cli.output.FailedException;
import java.util.Locale;

/** The kinds of Kubernetes objects that the command uses. */
public enum Kind {
    KVCLUSTERS("apis/kvorum.dev/v1alpha1"),
    KVUSERS("apis/kvorum.dev/v1alpha1"),
    KVBACKUPS("apis/kvorum.dev/v1alpha1"),
    KVRESTORES("apis/kvorum.dev/v1alpha1"),
    STATEFULSETS("apis/apps/v1"),
    PODS("api/v1"),
    SERVICES("api/v1"),
    PERSISTENTVOLUMECLAIMS("api/v1"),
    EVENTS("api/v1"),
    SECRETS("api/v1");

    private final String root;

    Kind(String root) {
        this.root = root;
    }

    public String plural() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The name for kubectl, with the group, since other operators may use the same plural. */
    String qualified() {
        return root.startsWith("apis/") ? plural() + "." + root.split("/", -1)[1] : plural();
    }

    /** The path of the list in a namespace, or in all if that is empty. */
    String path(String namespace) {
        return "/" + root + (namespace.isEmpty() ? "" : "/namespaces/" + checked(namespace)) + "/" + plural();
    }

    String path(String namespace, String name) {
        return path(namespace) + "/" + checked(name);
    }

    /** Keeps a name from being read as a path, or as an option of kubectl. */
    static String checked(String name) {
        if (!name.matches("[a-z0-9][-.a-z0-9]*")) {
            throw new FailedException("'" + name + "' is not a name in Kubernetes: use a-z, 0-9 and hyphens");
        }
        return name;
    }
}
