package barnabas.server;

import akka.actor.typed.javadsl.ActorContext;
import barnabas.broker.balance.DiskSpace;
import barnabas.broker.mirror.EarlierSchemaIds;
import barnabas.broker.mirror.MirrorParts;
import barnabas.broker.mirror.MirrorResponder;
import barnabas.broker.mirror.RunningMirrors;
import barnabas.broker.mirror.SourceFiles;
import barnabas.broker.schema.RegistryApi;
import barnabas.controller.ControllerApi;
import barnabas.coordinator.group.GroupCoordinators;
import barnabas.management.http.Subject;
import barnabas.management.mirrors.LocalMirrors;
import barnabas.management.mirrors.MirrorsApi;
import barnabas.server.config.NodeConfig;
import java.time.Duration;
import java.util.List;

/** A broker's part in the mirrors of its cluster. */
final class NodeMirrors implements Capability {
    private static final Duration DISK_ANSWER_MAX = Duration.ofSeconds(2);

    private final BrokerCore core;
    private final GroupCoordinators groups;
    private final MirrorParts parts;
    private final RunningMirrors running;

    NodeMirrors(BrokerCore core, GroupCoordinators groups, RegistryApi registry) {
        this.groups = groups;
        this.core = core;
        NodeConfig config = core.config();
        this.parts = new MirrorParts(
                core.system(),
                core.cluster(),
                () -> core.metadata().controller() != null,
                core.replicas(),
                new SourceFiles(config.mirrorSources(), config.limits().requestBytes()),
                BrokerKeys.of(config),
                config.balance().diskLimit(),
                core.events(),
                core.clock(),
                core.blocking(),
                new EarlierSchemaIds(core.cluster(), registry));
        this.running = new RunningMirrors(parts);
    }

    LocalMirrors local() {
        return new LocalMirrors(parts, running);
    }

    @Override
    public List<Subject> subjects() {
        return List.of(new MirrorsApi(parts, core.metadata()::controller));
    }

    @Override
    public void startUpkeep(ActorContext<?> guardian, ControllerApi controller) {
        DiskSpace disk = new DiskSpace(core.storage().directory().root().toFile(), core.blocking(), DISK_ANSWER_MAX);
        guardian.spawn(new MirrorResponder(parts, running, groups, disk).behavior(), MirrorResponder.NAME);
        guardian.spawn(running.behavior(controller), "running-mirrors");
    }
}
