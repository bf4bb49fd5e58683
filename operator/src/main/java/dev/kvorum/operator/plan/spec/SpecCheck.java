package dev.kvorum.operator.plan.spec;

import dev.kvorum.crds.spec.KVClusterSpec;
import dev.kvorum.crds.spec.SpecRules;
import dev.kvorum.operator.desired.Memo;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks a spec once more in the operator. The API server has checked it against the installed
 * CustomResourceDefinition, but this may be older than the operator, and some rules cannot be expressed in a schema.
 */
final class SpecCheck {

    private static final KubernetesSerialization JSON = new KubernetesSerialization();
    private static final Memo<KVClusterSpec, List<String>> BROKEN = new Memo<>(SpecRules::broken);

    private SpecCheck() {}

    static List<String> broken(KVClusterSpec spec) {
        var broken = new ArrayList<>(BROKEN.get(spec));
        if (spec.pod().affinity() != null) {
            try {
                JSON.convertValue(spec.pod().affinity(), Affinity.class);
            } catch (IllegalArgumentException e) {
                broken.add("spec.pod.affinity is invalid; write it as in a pod");
            }
        }
        if (spec.restore() != null && broken.stream().noneMatch(rule -> rule.startsWith("spec.restore."))) {
            new RestoreTimes(spec.restore()).broken().forEach(broken::add);
        }
        return broken;
    }
}
