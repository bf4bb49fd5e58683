package dev.kvorum.server.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Everything that can be set on a node, one record for each group of settings. Read once, before anything starts; only
 * {@link DoorSettings} can change later.
 */
public record ServerConfig(
        NodeConfig node,
        PortConfig ports,
        DoorSettings doors,
        AdminConfig admin,
        ProbeConfig probe,
        StoreConfig store,
        RepairConfig repair) {

    /** The records whose components are the keys of {@code kv-node.yaml}. */
    public static final List<Class<? extends Record>> COMPONENTS = List.of(
            NodeConfig.class,
            PortConfig.class,
            DoorConfig.class,
            AdminConfig.class,
            ProbeConfig.class,
            StoreConfig.class,
            RepairConfig.class);

    /**
     * Reads the configuration file, then lets {@code KVORUM_*} environment variables override it. Blocks; called once.
     *
     * @param file the {@code kv-node.yaml}, or null for the defaults
     * @param environment the variables of the process. {@code KVORUM_CONFIG} is no setting, nor are the variables that
     *     Kubernetes adds for a Service whose name begins with kvorum
     * @throws InvalidConfiguration naming the key, its value, the allowed values, and the file or variable that set it
     */
    public static ServerConfig load(@Nullable Path file, Map<String, String> environment) {
        SettingTable table = SettingTable.of(COMPONENTS);
        Given given = new Given(table);
        if (file != null) {
            given.addFile(file);
        }
        given.addEnvironment(environment);
        given.addHostName(environment);
        Memory memory = Memory.ofThisProcess();
        return new ServerConfig(
                given.build(NodeConfig.class),
                given.build(PortConfig.class),
                new DoorSettings(given),
                given.build(AdminConfig.class),
                given.build(ProbeConfig.class),
                memory.shareOut(given.build(StoreConfig.class)),
                given.build(RepairConfig.class));
    }
}
