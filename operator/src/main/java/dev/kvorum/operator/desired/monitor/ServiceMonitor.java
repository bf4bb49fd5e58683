package dev.kvorum.operator.desired.monitor;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;

/** The kind with which the Prometheus Operator is told what to scrape. Mutable because Fabric8 needs a bean. */
@Group("monitoring.coreos.com")
@Version("v1")
@JsonDeserialize(using = JsonDeserializer.None.class)
@JsonIgnoreProperties(ignoreUnknown = true)
public final class ServiceMonitor implements HasMetadata, Namespaced {

    private static final long serialVersionUID = 1;

    private ObjectMeta metadata = new ObjectMeta();
    private ObjectNode spec = JsonNodeFactory.instance.objectNode();

    @Override
    public ObjectMeta getMetadata() {
        return metadata;
    }

    @Override
    public void setMetadata(ObjectMeta metadata) {
        this.metadata = metadata;
    }

    @Override
    public void setApiVersion(String version) {
        // The annotations of the class give the version.
    }

    public ObjectNode getSpec() {
        return spec;
    }

    public void setSpec(ObjectNode spec) {
        this.spec = spec;
    }
}
