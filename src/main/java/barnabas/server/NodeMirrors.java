package barnabas.server;

import akka.actor.typed.javadsl.ActorContext;
import barnabas.broker.mirror.MirrorParts;
import barnabas.broker.mirror.RunningMirrors;
import barnabas.broker.mirror.SourceFiles;
import barnabas.controller.ControllerApi;
import barnabas.management.http.Subject;
import barnabas.management.mirrors.MirrorsApi;
import barnabas.server.config.NodeConfig;
import java.util.List;

/** A broker's part in the mirrors of its cluster. */
final class NodeMirrors implements Capability {
    private final BrokerCore core;
    private final MirrorParts parts;
    private final RunningMirrors running;

    NodeMirrors(BrokerCore core) {
        this.core = core;
        NodeConfig config = core.config();
        this.parts = new MirrorParts(
                core.system(),
                core.cluster(),
                () -> core.metadata().controller() != null,
                core.replicas(),
                new SourceFiles(config.mirrorSources(), config.limits().requestBytes()),
                BrokerKeys.of(config),
                core.events(),
                core.clock(),
                core.blocking());
        this.running = new RunningMirrors(parts);
    }

    @Override
    public List<Subject> subjects() {
        return List.of(new MirrorsApi(parts, running, core.metadata()::controller));
    }

    @Override
    public void startUpkeep(ActorContext<?> guardian, ControllerApi controller) {
        guardian.spawn(running.behavior(controller), "running-mirrors");
    }
}
